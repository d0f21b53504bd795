id: brokers-restarted-together
title: Ansible restarts all brokers at once
impact: outage
severity: {production: medium, test: off, development: off}
for: related-service
when: cluster.related_services.exists(each, has(each.settings["restarted"]))
require: is_absent(related_service.settings["hosts"])
message: "{related_service.name}: the play does not set serial, so a changed setting restarts all brokers of {related_service.settings['hosts']} at the same time"
references:
  - https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_strategies.html
  - https://kafka.apache.org/documentation/#basic_ops_restarting
why: |
  Ansible runs each task and handler on all hosts of a play before the next one. Where a handler restarts
  Kafka, all partitions are offline until the brokers have started again, and records with fewer replicas
  than usual can be lost.
fix:
  summary: Let the play change one broker after the other, and wait until no partition is under-replicated
  by-hand: Ansible has to wait for the replicas as well
  note: "Add serial: 1 to the play."
examples:
  - bad: server.properties
    files:
      roles/kafka/templates/server.properties.j2: &broker |
        broker.id={{ broker_id }}
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      roles/kafka/handlers/main.yml: &handler |
        - name: restart kafka
          service:
            name: kafka
            state: restarted
      site.yml: |
        # finding:
        - hosts: kafka
          roles: [kafka]
  - good: server.properties
    files:
      roles/kafka/templates/server.properties.j2: *broker
      roles/kafka/handlers/main.yml: *handler
      site.yml: |
        - hosts: kafka
          serial: 1
          roles: [kafka]
