mandatory: [log-dirs-in-tmp, replication-factor-below-two]
fail-on: medium
min-isr: 2
severity: {unclean-leader-election-enabled: critical}
suppress:
  - rule: replication-factor-below-two
    subject: topic postings
    cluster: ledger
    owner: platform team
    reason: the postings are replayed from the database
