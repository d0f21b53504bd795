"""TLS files and SASL options of the images whose start script came from Confluent's.

Source: `configure` of confluentinc/kafka-images and of apache/kafka docker/resources. Both look
for the text "SSL://" and "SASL_…://" in KAFKA_ADVERTISED_LISTENERS, that is, at the names
of listeners; a listener called EXTERNAL never counts, whatever its protocol is.
"""

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, known, unknown
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.syntax.placeholders import mentions

SECRETS = "/etc/kafka/secrets/"


def read_files(draft: ImageConfiguration, also_for_controllers: bool = False) -> None:
    """Set the keystore and truststore locations and passwords from the image's variables.

    With `also_for_controllers`, a TLS controller listener is enough to enable this from Kafka 4.0.
    """
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    enabled = mentions(advertised or known(""), "SSL://")
    by_controller = known(False)
    if also_for_controllers and draft.at_least("4.0").or_else(False):
        mapped = draft.first_set("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP") or known("")
        by_controller = mentions(mapped, "CONTROLLER:SSL", "CONTROLLER:SASL_SSL")
        enabled = any_of([enabled, by_controller])
    wanted = draft.first_set("KAFKA_SSL_CLIENT_AUTH") or known("")
    verifies_clients = all_of([enabled, mentions(wanted, "required", "requested")])

    for store, is_read in (("KEYSTORE", enabled), ("TRUSTSTORE", verifies_clients)):
        if is_read.is_true and (store_type := _pem_type_without_password(draft, store)):
            # Setting the missing variables would not help: Kafka rejects a PEM store's password.
            can_rename = by_controller.is_false
            draft.refuse(
                "pem-store-unsupported",
                store.lower(),
                store_type,
                advertised,
                can_rename=can_rename,
            )
            return

    if enabled.is_true:
        _read_store(draft, "KEYSTORE", advertised)
        _read_password(draft, "ssl.key.password", "KAFKA_SSL_KEY_CREDENTIALS", advertised)
    elif enabled.is_unknown:
        _mark_store_unknown(draft, "KEYSTORE", enabled)

    if verifies_clients.is_true:
        _read_store(draft, "TRUSTSTORE", wanted)
    elif verifies_clients.is_unknown:
        _mark_store_unknown(draft, "TRUSTSTORE", verifies_clients)


def _pem_type_without_password(draft: ImageConfiguration, store: str) -> Value[str] | None:
    """Return the type of a store if it is PEM and no file holds a password for it."""
    store_type = draft.first_set(f"KAFKA_SSL_{store}_TYPE")
    if store_type is None or draft.first_set(f"KAFKA_SSL_{store}_CREDENTIALS") is not None:
        return None
    return store_type if store_type.or_else("").strip() == "PEM" else None


def _mark_store_unknown(draft: ImageConfiguration, store: str, is_read: Value[bool]) -> None:
    for suffix, key in (("FILENAME", "location"), ("CREDENTIALS", "password")):
        if draft.first_set(f"KAFKA_SSL_{store}_{suffix}") is not None:
            draft.settings[f"ssl.{store.lower()}.{key}"] = is_read.propagate()


def _read_store(draft: ImageConfiguration, store: str, cause: Value[str] | None) -> None:
    variable = f"KAFKA_SSL_{store}_FILENAME"
    name = draft.first_set(variable)
    if name is None:
        draft.fail_missing_variable(variable, cause)
    else:
        draft.settings[f"ssl.{store.lower()}.location"] = name.map(
            lambda text: SECRETS + text.strip()
        )
    _read_password(draft, f"ssl.{store.lower()}.password", f"KAFKA_SSL_{store}_CREDENTIALS", cause)


def _read_password(
    draft: ImageConfiguration, key: str, variable: str, cause: Value[str] | None
) -> None:
    name = draft.first_set(variable)
    if name is None:
        draft.fail_missing_variable(variable, cause)
        return
    where = f"{SECRETS}{name.data}" if name.is_known else phrase("image.some-file")
    draft.settings[key] = unknown(phrase("image.password-from-file", file=where), *name.origins)


def require_sasl_options(draft: ImageConfiguration) -> None:
    """Record a startup error if a listener is named SASL_… and KAFKA_OPTS is unset."""
    advertised = draft.first_set("KAFKA_ADVERTISED_LISTENERS")
    if advertised is None or not advertised.is_known or draft.first_set("KAFKA_OPTS") is not None:
        return
    _, _, behind = advertised.data.partition("SASL_")
    if mentions(advertised, "SASL_").is_true and "://" in behind:
        draft.fail_missing_variable("KAFKA_OPTS", advertised)
