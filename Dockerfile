# docker build -t kafkalint . && docker run --rm -v "$PWD:/work" kafkalint
FROM python:3.13.16-slim-trixie@sha256:70729b46c69b4f1e97c4822c1af3df53a1476cf5ddc6c087c0c10bc3a5678c2f AS build
WORKDIR /src
COPY . .
RUN python3 -m venv --without-pip /opt/kafkalint \
    && pip --python /opt/kafkalint install --no-cache-dir --constraint constraints.txt .

FROM python:3.13.16-slim-trixie@sha256:70729b46c69b4f1e97c4822c1af3df53a1476cf5ddc6c087c0c10bc3a5678c2f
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
