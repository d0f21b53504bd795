# Without this, the word "examples" in their paths would make them development clusters.
environments:
  production: ["*"]
