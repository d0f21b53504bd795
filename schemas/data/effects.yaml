# How a change takes effect: the sentence that the `effect` of a rule's fix adds, by language.

now:
  en: This takes effect at once.
  ko: 즉시 적용됩니다.
restart:
  en: This takes effect after a restart.
  ko: 재시작한 뒤에 적용됩니다.
rolling-restart:
  en: Restart the nodes one at a time, and wait each time until no partition is under-replicated.
  ko: 노드를 한 대씩 재시작하고, 매번 복제 지연 파티션이 없어질 때까지 기다립니다.
replaces-resource:
  en: "This replaces the resource and deletes its data: copy the data first."
  ko: 리소스가 교체되고 데이터가 삭제됩니다. 먼저 데이터를 복사하십시오.
new-clusters-only:
  en: This can only be chosen when the cluster is created.
  ko: 클러스터를 만들 때만 선택할 수 있습니다.

# `docker compose restart` keeps the old settings.
compose-restart:
  en: Apply this with `{compose} up -d`, which recreates the container.
  ko: "`{compose} up -d`로 적용합니다. 이때 컨테이너가 다시 만들어집니다."
compose-rolling-restart:
  en: >-
    Recreate the nodes one at a time with `{compose} up -d SERVICE`, and wait each time until
    no partition is under-replicated.
  ko: >-
    `{compose} up -d SERVICE`로 노드를 한 대씩 다시 만들고, 매번 복제 지연 파티션이 없어질
    때까지 기다립니다.
managed-restart:
  en: "{platform} restarts the brokers one at a time."
  ko: "{platform}에서 브로커를 한 대씩 재시작합니다."
staged:
  en: "On a running cluster, proceed in this order:"
  ko: "운영 중인 클러스터에서는 다음 순서로 진행합니다:"

# The image apache/kafka uses its own server.properties only while no variable sets anything.
image-defaults:
  en: >-
    The image discards all its default settings as soon as one variable sets anything, and Kafka
    then fails to start. Write them out too, and make your changes to this list:
  ko: >-
    이 이미지는 변수로 설정을 하나라도 지정하면 기본 설정을 모두 버리므로 Kafka가 시작되지 않습니다. 기본
    설정도 다음과 같이 명시하고 이 목록에서 값을 수정하십시오:
image-defaults-short:
  en: "{fix} Also set the image's defaults, which `--full` lists: one variable drops them all."
  ko: "{fix} 변수를 하나라도 지정하면 이미지의 기본 설정이 사라지므로 `--full`에 나오는 기본 설정도 함께 명시합니다."

# At the top level, the values of a Helm dependency would configure the parent chart.
dependency:
  en: The chart is a dependency, so its values go under `{key}`.
  ko: 이 차트는 의존성이므로 값을 `{key}` 아래에 설정합니다.
dependency-short:
  en: "{fix} Put these values under `{key}`."
  ko: "{fix} 이 값은 `{key}` 아래에 둡니다."
