- hosts: ledger
  roles: [ledger]
