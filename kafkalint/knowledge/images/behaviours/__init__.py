"""What each family of images computes from its variables: one module for each behaviour."""
