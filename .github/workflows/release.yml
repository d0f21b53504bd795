name: Release

on:
  push:
    tags: ["v*.*.*"]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

jobs:
  build:
    name: Test and build
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-python@a26af69be951a213d495a4c3e4e4022e16d87065 # v5
        with:
          python-version-file: .python-version
      - name: Check the project's address
        id: address
        shell: python
        run: |
          import os, pathlib, sys, tomllib

          project = tomllib.loads(pathlib.Path("pyproject.toml").read_text(encoding="utf-8"))["project"]
          address = f"{os.environ['GITHUB_SERVER_URL']}/{os.environ['GITHUB_REPOSITORY']}"
          if project.get("urls", {}).get("Repository") != address:
              sys.exit(f'Set Repository = "{address}" under [project.urls] in pyproject.toml.')
      - run: pip install --constraint constraints.txt --editable '.[test]'
      - run: pytest -n auto
      - run: python -m build
      - name: Check that the tag matches the version
        run: test -f "dist/kafkalint-${GITHUB_REF_NAME#v}.tar.gz"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: dist
          path: dist

  pypi:
    name: Publish the package
    needs: build
    runs-on: ubuntu-latest
    environment: release
    permissions:
      id-token: write # trusted publishing
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8
        with:
          name: dist
          path: dist
      - run: pipx run --spec 'twine>=6.1,<7' twine upload dist/*

  image:
    name: Publish the image
    needs: build
    runs-on: ubuntu-latest
    environment: release
    permissions:
      contents: read
      packages: write # push the image
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - name: Build and push
        env:
          REGISTRY: ${{ vars.CONTAINER_REGISTRY }}
          TOKEN: ${{ github.token }}
        run: |
          image="${REGISTRY:?set the variable CONTAINER_REGISTRY}/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}"
          docker build --tag "$image" .
          docker run --rm "$image" --version
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$image"

  github:
    name: Publish the release and the Action
    needs: [pypi, image]
    runs-on: ubuntu-latest
    permissions:
      contents: write # move the tag and create the release
    env:
      GH_REPO: ${{ github.repository }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8
        with:
          name: dist
          path: dist
      # A pre-release, or a patch for an older minor version, leaves the tag where it is.
      - name: Move the major tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          major=${GITHUB_REF_NAME%%.*}
          tags=$(gh api --paginate "repos/$GH_REPO/git/matching-refs/tags/$major" --jq '.[].ref')
          newest=$(sed -En "s|^refs/tags/($major\.[0-9]+\.[0-9]+)$|\1|p" <<<"$tags" | sort -V | tail -n 1)
          if [[ $GITHUB_REF_NAME != "$newest" ]]; then
            echo "$GITHUB_REF_NAME is not the newest final release of $major"
          elif grep -qxF "refs/tags/$major" <<<"$tags"; then
            gh api --method PATCH "repos/$GH_REPO/git/refs/tags/$major" -f sha="$GITHUB_SHA" -F force=true
          else
            gh api --method POST "repos/$GH_REPO/git/refs" -f ref="refs/tags/$major" -f sha="$GITHUB_SHA"
          fi
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          prerelease=true
          if [[ $GITHUB_REF_NAME =~ ^v[0-9]+\.[0-9]+\.[0-9]+$ ]]; then
            prerelease=false
          fi
          changelog=$GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md
          gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --prerelease="$prerelease" \
            --title "kafkalint ${GITHUB_REF_NAME#v}" --notes "See the [changelog]($changelog)."
