# docker build -t kafkalint . && docker run --rm -v "$PWD:/work" kafkalint
FROM python:3.15.1-slim-trixie@sha256:533b0b2f9b5d46fd097091cf826f27902f1d6c3bca714b6dc74551356aa97a51 AS build
WORKDIR /src
COPY . .
RUN python3 -m venv --without-pip /opt/kafkalint \
    && pip --python /opt/kafkalint install --no-cache-dir --constraint constraints.txt .

FROM python:3.15.1-slim-trixie@sha256:533b0b2f9b5d46fd097091cf826f27902f1d6c3bca714b6dc74551356aa97a51
# Git tells what is tracked, and what a branch adds.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends git=1:2.47.* \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /opt/kafkalint /opt/kafkalint
ENV PATH=/opt/kafkalint/bin:$PATH
USER 65534:65534
WORKDIR /work
ENTRYPOINT ["kafkalint"]
CMD ["check"]
