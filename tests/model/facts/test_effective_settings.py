"""A node's effective value of a setting: explicit, from a synonym, or the default."""

import pytest
from model_builders import kafka

from kafkalint.model.facts.settings import effective


class TestTheIdOfANode:
    """Kafka treats node.id and broker.id as synonyms (KafkaConfig.populateSynonyms)."""

    @pytest.mark.parametrize(("written", "other"), [("node", "broker"), ("broker", "node")])
    def test_node_id_and_broker_id_are_synonyms(self, written: str, other: str) -> None:
        node = kafka(version="4.1", **{f"{written}__id": "7"})
        value = effective(node, f"{other}.id")
        assert value.data == 7
        assert value.origins == node.settings[f"{written}.id"].origins

    def test_explicit_node_id_and_broker_id_stay_separate(self) -> None:
        node = kafka(version="4.1", node__id="7", broker__id="8")
        assert effective(node, "node.id").data == 7
        assert effective(node, "broker.id").data == 8

    def test_broker_id_defaults_to_minus_one(self) -> None:
        assert effective(kafka(version="4.1"), "broker.id").data == -1
