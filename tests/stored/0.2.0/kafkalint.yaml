policy: policy.yaml
clusters:
  ledger: {path: topic-stack/brokers, environment: prod, kafka-version: "3.9"}
  rehearsal: {path: ensemble-compose, environment: staging}
suppress:
  - {rule: authorizer-missing, cluster: [ledger], owner: security team, reason: ACLs follow the migration}
  - {rule: no-client-authentication, environment: staging, owner: test team, reason: no real data}
  - {rule: log-dirs-in-tmp, cluster: rehearsal, reason: the policy does not allow this entry}
