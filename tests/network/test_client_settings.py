"""Parsing connection settings from client.properties, with Java or librdkafka key names."""

import socket
import ssl
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from kafkalint.core.errors import UsageError
from kafkalint.network.client import properties, single_connection
from kafkalint.network.client import settings as client_settings
from kafkalint.network.client.connection_settings import Sasl, Settings
from kafkalint.network.connection import ConnectionProblem, connect

pytestmark = pytest.mark.usefixtures("tree")

STORES = Path(__file__).parent / "stores"
PLANTED = "Xu7-planted-secret"
LOGIN = "org.apache.kafka.common.security"


def read(text: str, *extra: str, bootstrap: Sequence[str] = ("kafka-1:9093",)) -> Settings:
    path = Path("client.properties")
    path.write_text(text, encoding="utf-8")
    return client_settings.settings(bootstrap, properties.load(str(path), extra))


@pytest.fixture(autouse=True)
def _unset_aws_region(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("AWS_REGION", "AWS_DEFAULT_REGION"):
        monkeypatch.delenv(name, raising=False)


def sasl(text: str, *extra: str, bootstrap: Sequence[str] = ("kafka-1:9093",)) -> Sasl:
    found = read(f"security.protocol=SASL_SSL\n{text}", *extra, bootstrap=bootstrap).sasl
    assert found is not None
    return found


def usage_error(text: str, *extra: str) -> UsageError:
    with pytest.raises(UsageError) as refused:
        read(text, *extra)
    assert PLANTED not in str(refused.value)
    return refused.value


class TestAddresses:
    def test_a_broker_without_a_port_is_at_9092(self) -> None:
        assert read("", bootstrap=("kafka-1", "[::1]:9094")).bootstrap == (
            "kafka-1:9092",
            "[::1]:9094",
        )

    def test_addresses_can_come_from_the_file(self) -> None:
        settings = read("bootstrap.servers=a:1, b:2\n", bootstrap=())
        assert settings.bootstrap == ("a:1", "b:2")

    @pytest.mark.parametrize("wrong", ["a:b", "a:99999", "user:secret@host:1", "a b", ":9092"])
    def test_invalid_address_is_rejected(self, wrong: str) -> None:
        with pytest.raises(UsageError, match="not a broker address"):
            read("", bootstrap=(wrong,))

    def test_bootstrap_address_is_required(self) -> None:
        with pytest.raises(UsageError, match="no cluster") as refused:
            read("", bootstrap=())
        assert "--bootstrap" in refused.value.remedy


class TestPasswords:
    @pytest.mark.parametrize(
        ("module", "mechanism"),
        [("plain.PlainLoginModule", "PLAIN"), ("scram.ScramLoginModule", "SCRAM-SHA-512")],
    )
    def test_java_writes_them_into_a_login_module(self, module: str, mechanism: str) -> None:
        found = sasl(
            f"sasl.mechanism={mechanism}\nsasl.jaas.config={LOGIN}.{module} required \\\n"
            f'  username="alice" \\\n  password="{PLANTED}";\n'
        )
        assert (found.mechanism, found.username, found.password) == (mechanism, "alice", PLANTED)

    def test_unambiguous_login_module_determines_mechanism(self) -> None:
        found = sasl(
            f'sasl.jaas.config={LOGIN}.plain.PlainLoginModule required username="a"\\\n'
            f' password="{PLANTED}";'
        )
        assert found.mechanism == "PLAIN"

    def test_librdkafka_has_settings_for_them(self) -> None:
        found = sasl(f"sasl.mechanisms=SCRAM-SHA-256\nsasl.username=bob\nsasl.password={PLANTED}\n")
        assert (found.mechanism, found.username, found.password) == (
            "SCRAM-SHA-256",
            "bob",
            PLANTED,
        )

    def test_string_representations_omit_the_password(self) -> None:
        settings = read(
            f"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=bob\n"
            f"sasl.password={PLANTED}\n"
        )
        assert PLANTED not in repr(settings) + str(settings) + f"{settings.sasl}"

    @pytest.mark.parametrize(
        ("text", "says"),
        [
            ("", "Kerberos"),
            (
                f"sasl.jaas.config=OAuthBearerLoginModule required oauth.client.secret={PLANTED};",
                "oauth.* options are incomplete",
            ),
            ("sasl.mechanism=DIGEST-MD5\n", "'DIGEST-MD5' is not one of"),
            ("sasl.mechanism=PLAIN\n", "needs a user"),
            ("sasl.mechanism=PLAIN\nsasl.username=a\n", "needs a password"),
            (f"sasl.mechanism=PLAIN\nsasl.jaas.config=password={PLANTED}\n", "not a login module"),
            (
                "sasl.mechanism=SCRAM-SHA-512\n"
                f'sasl.jaas.config={LOGIN}.plain.PlainLoginModule required password="{PLANTED}";',
                "PlainLoginModule does not log in with SCRAM-SHA-512",
            ),
        ],
    )
    def test_unusable_settings_are_rejected(self, text: str, says: str) -> None:
        refused = usage_error(f"security.protocol=SASL_SSL\n{text}")
        assert says in refused.message
        assert refused.remedy or "not one of" in says or "log in" in says

    def test_error_includes_its_location(self) -> None:
        refused = usage_error("security.protocol=SASL_SSL\n\nsasl.mechanism=DIGEST-MD5\n")
        assert (refused.path, refused.line) == ("client.properties", 3)


class TestTokens:
    MODULE = f"{LOGIN}.oauthbearer.OAuthBearerLoginModule required"

    def test_an_endpoint_gives_them_for_a_clients_credentials(self) -> None:
        found = sasl(
            "sasl.mechanism=OAUTHBEARER\n"
            "sasl.oauthbearer.token.endpoint.url=https://login.example/token\n"
            f'sasl.jaas.config={self.MODULE} clientId="me" clientSecret="{PLANTED}" \\\n'
            ' scope="kafka" extension_logicalCluster="lkc-1";\n'
        ).tokens
        assert found is not None
        assert (found.source, found.url) == ("endpoint", "https://login.example/token")
        assert (found.client_id, found.client_secret, found.scope) == ("me", PLANTED, "kafka")
        assert found.extensions == {"logicalCluster": "lkc-1"}

    def test_librdkafka_has_settings_for_them(self) -> None:
        found = sasl(
            "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.method=oidc\n"
            "sasl.oauthbearer.token.endpoint.url=https://login.example/token\n"
            f"sasl.oauthbearer.client.id=me\nsasl.oauthbearer.client.secret={PLANTED}\n"
            "sasl.oauthbearer.extensions=a=1,b=2\n"
        ).tokens
        assert found is not None
        assert (found.client_id, found.client_secret) == ("me", PLANTED)
        assert found.extensions == {"a": "1", "b": "2"}

    def test_token_can_come_from_a_file(self) -> None:
        found = sasl(
            "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=file:///run/token\n"
        ).tokens
        assert found is not None
        assert (found.source, found.url) == ("file", "/run/token")

    def test_supports_unsecured_tokens(self) -> None:
        found = sasl(
            "sasl.mechanism=OAUTHBEARER\n"
            f'sasl.jaas.config={self.MODULE} unsecuredLoginStringClaim_sub="alice";\n'
        ).tokens
        assert found is not None
        assert (found.source, found.subject) == ("unsecured", "alice")

    @pytest.mark.parametrize(
        "text",
        [
            "sasl.mechanism=OAUTHBEARER\n",
            "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://x/t\n",
            "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=ftp://x/t\n",
        ],
    )
    def test_token_requires_endpoint_and_credentials(self, text: str) -> None:
        usage_error(f"security.protocol=SASL_SSL\n{text}")


class TestAmazon:
    BROKER = "b-1.demo.abc123.c2.kafka.eu-west-1.amazonaws.com:9098"
    MODULE = "software.amazon.msk.auth.iam.IAMLoginModule required"
    HANDLER = "software.amazon.msk.auth.iam.IAMClientCallbackHandler"

    def test_iam_mechanism_uses_signed_token(self) -> None:
        found = sasl(
            f"sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config={self.MODULE};\n"
            f"sasl.client.callback.handler.class={self.HANDLER}\n",
            bootstrap=(self.BROKER,),
        )
        assert found.mechanism == "OAUTHBEARER"
        assert found.tokens is not None
        assert (found.tokens.source, found.tokens.region) == ("msk", "eu-west-1")

    def test_iam_bearer_token_handler_is_recognised(self) -> None:
        handler = "software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler"
        found = sasl(
            f"sasl.mechanism=OAUTHBEARER\nsasl.login.callback.handler.class={handler}\n",
            bootstrap=("boot-x.c1.kafka-serverless.us-east-1.amazonaws.com:9098",),
        )
        assert found.tokens is not None
        assert (found.tokens.source, found.tokens.region) == ("msk", "us-east-1")

    def test_a_profile_or_a_role_may_be_named(self) -> None:
        found = sasl(
            "sasl.mechanism=AWS_MSK_IAM\n"
            f'sasl.jaas.config={self.MODULE} awsProfileName="audit" \\\n'
            ' awsRoleArn="arn:aws:iam::1:role/r" awsRoleSessionName="s";\n',
            bootstrap=(self.BROKER,),
        ).tokens
        assert found is not None
        assert (found.profile, found.role, found.role_session) == (
            "audit",
            "arn:aws:iam::1:role/r",
            "s",
        )

    def test_custom_broker_hostname_leaves_region_unknown(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        text = (
            "security.protocol=SASL_SSL\nsasl.mechanism=AWS_MSK_IAM\n"
            f"sasl.jaas.config={self.MODULE};"
        )
        assert "AWS_REGION" in usage_error(text).remedy
        monkeypatch.setenv("AWS_REGION", "ap-south-1")
        found = read(text).sasl
        assert found is not None
        assert found.tokens is not None
        assert found.tokens.region == "ap-south-1"


class TestTls:
    def test_without_a_truststore_the_systems_authorities_count(self) -> None:
        tls = read("security.protocol=SSL\n").tls
        assert tls.authorities is None
        assert tls.verify
        assert tls.check_hostname

    @pytest.mark.parametrize(
        "text",
        [
            "ssl.truststore.location={}/trust.jks\nssl.truststore.password=trust-word\n",
            "ssl.truststore.location={}/trust.p12\nssl.truststore.password=trust-word\n"
            "ssl.truststore.type=PKCS12\n",
            "ssl.truststore.location={}/client.pem\nssl.truststore.type=PEM\n",
            "ssl.ca.location={}/client.pem\n",
            "ssl.ca.location={}\n",
        ],
    )
    def test_authorities_come_from_any_kind_of_store(self, text: str) -> None:
        tls = read("security.protocol=SSL\n" + text.format(STORES)).tls
        assert tls.authorities is not None
        assert tls.authorities.startswith("-----BEGIN CERTIFICATE-----")

    def test_token_endpoint_has_the_authorities_of_the_login_module(self) -> None:
        tokens = sasl(
            "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://login/token\n"
            f"sasl.jaas.config={LOGIN}.oauthbearer.OAuthBearerLoginModule required "
            f'clientId="a" clientSecret="b" ssl.truststore.location="{STORES}/client.pem";\n'
        ).tokens
        assert tokens is not None
        assert (tokens.authorities or "").startswith("-----BEGIN CERTIFICATE-----")

    def test_the_clients_own_certificate_comes_from_a_keystore(self) -> None:
        tls = read(
            f"security.protocol=SSL\nssl.keystore.location={STORES}/own.jks\n"
            "ssl.keystore.password=store-word\nssl.key.password=key-word\n"
        ).tls
        assert tls.certificates
        assert tls.key
        assert "PRIVATE KEY" in tls.key

    def test_inline_pem_is_accepted_on_one_line(self) -> None:
        pem = (STORES / "client.pem").read_text()
        one_line = pem.replace("\n", " ").strip()
        first = read(f"security.protocol=SSL\nssl.truststore.certificates={one_line}\n").tls
        second = read(f"security.protocol=SSL\nssl.ca.location={STORES}/client.pem\n").tls
        assert first.authorities == second.authorities

    @pytest.mark.parametrize("value", ["", "none"])
    def test_names_need_not_be_compared(self, value: str) -> None:
        tls = read(f"security.protocol=SSL\nssl.endpoint.identification.algorithm={value}\n").tls
        assert tls.verify
        assert not tls.check_hostname

    @pytest.mark.parametrize(
        ("protocols", "least"),
        [("TLSv1.3", ssl.TLSVersion.TLSv1_3), ("TLSv1.2, TLSv1.3", ssl.TLSVersion.TLSv1_2)],
    )
    def test_older_protocols_can_be_ruled_out(self, protocols: str, least: ssl.TLSVersion) -> None:
        tls = read(f"security.protocol=SSL\nssl.enabled.protocols={protocols}\n").tls
        assert single_connection.ssl_context(tls).minimum_version == least

    def test_librdkafka_can_take_any_certificate(self) -> None:
        tls = read("security.protocol=SSL\nenable.ssl.certificate.verification=false\n").tls
        assert not tls.verify

    @pytest.mark.parametrize(
        ("text", "says"),
        [
            ("ssl.truststore.location=/nowhere/trust.jks\n", "No such file"),
            (f"ssl.truststore.location={STORES}/trust.jks\nssl.truststore.password={PLANTED}\n",
             "wrong password"),
            (f"ssl.keystore.location={STORES}/own.jceks\nssl.keystore.password={PLANTED}\n",
             "JCEKS"),
            (f"ssl.keystore.location={STORES}/own.jks\nssl.keystore.type=BCFKS\n", "BCFKS"),
            (f"ssl.certificate.location={STORES}/client.pem\n", "needs its key"),
            (f"ssl.keystore.key={PLANTED}\n", "no private key"),
            (f"ssl.key.location={'a' * 300}\n", "cannot be read"),
            ("ssl.engine.factory.class=com.example.Pinned\n", "runs no Java"),
        ],
    )  # fmt: skip
    def test_store_error_is_reported_at_its_line(self, text: str, says: str) -> None:
        refused = usage_error(f"security.protocol=SSL\n{text}")
        assert says in refused.message
        assert refused.path == "client.properties"
        assert refused.line >= 2

    def test_a_store_beside_the_file_is_pointed_out(self) -> None:
        Path("conf").mkdir()
        Path("conf/trust.jks").write_bytes((STORES / "trust.jks").read_bytes())
        Path("conf/client.properties").write_text(
            "security.protocol=SSL\nssl.truststore.location=trust.jks\n"
        )
        given = properties.load("conf/client.properties", ())
        with pytest.raises(UsageError) as refused:
            client_settings.settings(("a:1",), given)
        assert "conf/trust.jks" in refused.value.remedy


class TestCommandLine:
    def test_command_line_overrides_file(self) -> None:
        settings = read("security.protocol=SSL\n", "security.protocol=PLAINTEXT")
        assert settings.protocol == "PLAINTEXT"

    @pytest.mark.parametrize(
        "key", ["sasl.password", "sasl.jaas.config", "ssl.key.password", "ssl.keystore.password"]
    )
    def test_secrets_are_refused_on_it(self, key: str) -> None:
        refused = usage_error("", f"{key}={PLANTED}")
        assert "other users of this machine" in refused.message
        assert "${env:NAME}" in refused.remedy

    def test_a_variable_may_be_named_on_it(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("KAFKA_PASSWORD", PLANTED)
        found = sasl(
            "sasl.mechanism=PLAIN\nsasl.username=a\n", "sasl.password=${env:KAFKA_PASSWORD}"
        )
        assert found.password == PLANTED

    def test_no_message_shows_the_value_of_a_variable(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("TOKEN", PLANTED)
        message = usage_error("security.protocol=${env:TOKEN}\n").message
        assert "${env:TOKEN}" in message
        assert PLANTED.upper() not in message.upper()

    @pytest.mark.parametrize("wrong", ["security.protocol", "=x", ""])
    def test_malformed_setting_is_rejected(self, wrong: str) -> None:
        assert "key=value" in usage_error("", wrong).message

    @pytest.mark.parametrize("between", [" ", ":"])
    def test_password_without_its_equals_sign_is_not_repeated(self, between: str) -> None:
        assert PLANTED not in usage_error("", f"sasl.password{between}{PLANTED}").message

    def test_default_of_a_variable_is_not_repeated(self) -> None:
        login = "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.username=a\n"
        message = usage_error(login, f"sasl.password=${{env:LOGIN:-{PLANTED}}}").message
        assert message == "sasl.password: LOGIN takes no default"

    def test_typo_is_distinguished_from_irrelevant_setting(self) -> None:
        refused = usage_error("", "security.protocl=SSL")
        assert "security.protocol" in refused.remedy
        assert read("", "linger.ms=5").protocol == "PLAINTEXT"


class TestReferences:
    def test_a_secret_may_lie_in_another_file(self) -> None:
        Path("secrets.properties").write_text(f"kafka.password={PLANTED}\n")
        found = sasl(
            "sasl.mechanism=PLAIN\nsasl.username=a\n"
            "sasl.password=${file:secrets.properties:kafka.password}\n"
        )
        assert found.password == PLANTED

    def test_reference_can_resolve_to_a_separate_file(self) -> None:
        Path("secrets").mkdir()
        Path("secrets/password").write_text(f"{PLANTED}\n")
        found = sasl(
            "sasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=${directory:secrets:password}\n"
        )
        assert found.password == PLANTED

    @pytest.mark.parametrize(
        ("reference", "says"),
        [
            ("${env:NOT_SET_ANYWHERE}", "NOT_SET_ANYWHERE is not set"),
            ("${file:nowhere.properties:key}", "cannot be read"),
            ("${file:client.properties:other}", "'other' is not in"),
            ("${file:client.properties}", "a colon and a name"),
            ("${directory:nowhere:key}", "cannot be read"),
            ("${directory:/dev:zero}", "File too large"),
        ],
    )
    def test_unresolved_reference_is_reported(self, reference: str, says: str) -> None:
        text = f"security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.password={reference}\n"
        assert says in str(usage_error(text))

    def test_brace_in_a_later_password_does_not_close_a_reference(self) -> None:
        login = (
            f'{LOGIN}.plain.PlainLoginModule required username="${{env:A" password="{PLANTED}}}";'
        )
        with pytest.raises(UsageError, match="lacks its closing brace") as refused:
            sasl(f"sasl.mechanism=PLAIN\nsasl.jaas.config={login}\n")
        assert PLANTED not in str(refused.value)


class TestProviders:
    USER = "sasl.mechanism=PLAIN\nsasl.username=a\n"

    @pytest.fixture(autouse=True)
    def _secrets(self, tree: object, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("AUDIT_PASSWORD", PLANTED)
        Path("run/allowed").mkdir(parents=True)
        Path("run/password").write_text(PLANTED)
        Path("run/all.properties").write_text(f"a\\:b={PLANTED}\n")

    def text(self, kind: str, parameter: str, reference: str, alias: str = "secrets") -> str:
        return (
            f"{self.USER}config.providers={alias}\nconfig.providers.{alias}.class="
            f"org.apache.kafka.common.config.provider.{kind}ConfigProvider\n"
            f"config.providers.{alias}.param.{parameter}\nsasl.password=${{{alias}:{reference}}}\n"
        )

    @pytest.mark.parametrize("alias", ["secrets", "file"])
    @pytest.mark.parametrize(
        ("kind", "parameter", "reference"),
        [
            ("EnvVar", "allowlist.pattern=AUDIT_.*", "AUDIT_PASSWORD"),
            ("File", "allowed.paths=other,run", "run/all.properties:a:b"),
            ("Directory", "allowed.paths=", "run:password"),
        ],
    )
    def test_class_decides(self, kind: str, parameter: str, reference: str, alias: str) -> None:
        assert sasl(self.text(kind, parameter, reference, alias)).password == PLANTED

    @pytest.mark.parametrize(
        ("kind", "parameter", "reference", "says"),
        [
            ("Vault", "url=x", f"path:{PLANTED}", "'secrets' is not supported"),
            ("EnvVar", "allowlist.pattern=AUDIT", "AUDIT_PASSWORD", "does not match"),
            ("EnvVar", "allowlist.pattern=(", "AUDIT_PASSWORD", "regular expression"),
            ("File", "allowed.paths=ru", "run/all.properties:a:b", "is outside"),
            ("Directory", "allowed.paths=run/allowed", "run/allowed:../password", "is outside"),
            ("File", "x=", f"run/all.properties:key:-{PLANTED}", "'key:…' is not in"),
            ("Directory", "x=", f"run:key:-{PLANTED}", "cannot be read"),
        ],
    )
    def test_reference_is_rejected(
        self, kind: str, parameter: str, reference: str, says: str
    ) -> None:
        error = usage_error(self.text(kind, parameter, reference))
        assert says in error.message
        assert error.line == 6

    @pytest.mark.skipif(sys.platform == "win32", reason="links need a privilege")
    def test_link_cannot_leave_the_allowed_paths(self) -> None:
        Path("run/allowed/link").symlink_to("../all.properties")
        text = self.text("File", "allowed.paths=run/allowed", "run/allowed/link:a:b")
        assert "is outside" in usage_error(text).message

    @pytest.mark.parametrize(
        "reference", [f"${{{PLANTED}:key}}", "${env:AUDIT_PASSWORD", "${file:${env:HOME}/x:key}"]
    )
    def test_reference_never_becomes_the_password(self, reference: str) -> None:
        usage_error(f"{self.USER}sasl.password={reference}\n")

    @pytest.mark.parametrize("password", ["a${b}c", "a${b:c", "$a{b:c}"])
    def test_other_dollar_signs_are_text(self, password: str) -> None:
        assert sasl(f"{self.USER}sasl.password={password}\n").password == password

    def test_resolved_value_is_not_resolved_again(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("AUDIT_PASSWORD", "${a:b}")
        assert sasl(self.USER, "sasl.password=${env:AUDIT_PASSWORD}").password == "${a:b}"

    def test_settings_of_other_programs_are_not_resolved(self) -> None:
        assert read("basic.auth.user.info=${vault:a:b}\ngroup.id=${env:NOT_SET_ANYWHERE}\n")


class TestEncoding:
    JAAS = 'sasl.jaas.config=PlainLoginModule required username="a" password="{}";\n'

    @pytest.mark.parametrize(("written", "sent"), [("ä…", "Ã¤â\x80¦"), ("\\u00e4", "ä")])
    def test_jaas_text_is_latin_1(self, written: str, sent: str) -> None:
        assert sasl(self.JAAS.format(written)).password == sent

    def test_referenced_file_is_utf_8(self) -> None:
        Path("secrets").write_text("key=ä\n", encoding="utf-8")
        assert sasl(self.JAAS.format("${file:secrets:key}")).password == "ä"

    def test_paths_and_librdkafkas_settings_are_utf_8(self) -> None:
        Path("인증서.pem").write_bytes((STORES / "client.pem").read_bytes())
        text = "sasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=ä\n"
        assert sasl(f"{text}ssl.truststore.location=인증서.pem\n").password == "ä"


class TestHints:
    MODULE = "sasl.jaas.config=PlainLoginModule required"

    @pytest.mark.parametrize(
        ("text", "says"),
        [
            (f'{MODULE} username=a password="{PLANTED}"\nclient.id=b\n', "does not end with ;"),
            (f'{MODULE} username=a password="{PLANTED}";\\\nclient.id=b\n', "does not end with ;"),
            (f'{MODULE} \\\n username=a\n password="{PLANTED}";\n', "line 4 is not part"),
            (f'{MODULE} \\ \n username=a \\\n password="{PLANTED}";\n', "line 3 is not part"),
            (f'sasl.jaas.config=\n PlainLoginModule required x="{PLANTED}";', "line 3 is not part"),
            (f"sasl.jaas.confg={PLANTED}\n", "properties:2: sasl.jaas.confg is ignored. Did you"),
            (f"spring.kafka.jaas.options.password={PLANTED}\n", "properties:2: spring.kafka.*"),
        ],
    )
    def test_cause_of_unusable_settings(self, text: str, says: str) -> None:
        assert says in str(usage_error(f"security.protocol=SASL_SSL\n{text}"))

    def test_failed_connection_shows_them(self) -> None:
        with socket.socket() as unused:
            unused.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{unused.getsockname()[1]}"
            with pytest.raises(ConnectionProblem) as raised:
                connect(read("Security.Protocol=SSL\n", bootstrap=(address,)))
        assert raised.value.remedy.endswith("is ignored. Did you mean security.protocol?")

    def test_variable_without_a_provider(self) -> None:
        (hint,) = read("sasl.password=${PASSWORD}\n").hints
        assert "Write ${env:NAME}" in hint

    @pytest.mark.parametrize(
        "text",
        [
            "sasl.oauthbearer.assertion.claim.aud=a\nsasl.oauthbearer.jwks.endpoint.url=b\n",
            "ssl.ca.location=a\nssl.crl.location=b\nlinger.ms=5\n",
            "ssl.truststore.password-hunter=2\nssl.keystore.password12\n",
        ],
    )
    def test_other_keys_get_none(self, text: str) -> None:
        assert read(text).hints == ()


class TestFiles:
    def test_missing_file_is_reported(self) -> None:
        with pytest.raises(UsageError, match="cannot be read") as refused:
            properties.load("nowhere.properties", ())
        assert refused.value.path == "nowhere.properties"

    def test_malformed_file_is_reported_with_its_line(self) -> None:
        Path("broken.properties").write_text("a=b\nc=\\u12\n")
        with pytest.raises(UsageError, match="Unicode escape") as refused:
            properties.load("broken.properties", ())
        assert refused.value.line == 2

    def test_protocols_are_those_of_kafka(self) -> None:
        assert read("security.protocol=sasl_plaintext\nsasl.mechanism=PLAIN\nsasl.username=a\n"
                    "sasl.password=b\n").protocol == "SASL_PLAINTEXT"  # fmt: skip
        assert "TLS" in usage_error("security.protocol=TLS\n").message


def test_kerberos_without_the_extra_names_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "gssapi", None)
    refused = usage_error("security.protocol=SASL_SSL\nsasl.mechanism=GSSAPI\n")
    assert "pip install '.[kerberos]'" in refused.remedy
