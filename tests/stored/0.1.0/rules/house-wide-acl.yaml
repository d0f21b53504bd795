id: house-wide-acl
title: ACL is wider than our teams need
severity: high
for: acl
when: acl.permission == "allow"
check: authorization.breadth
problems:
  cluster-alter:
    message: "{acl.principal} may alter the cluster."
  wide-access:
    message: "{acl.principal} may use every topic."
  more-than-needed:
    message: "{acl.principal} may do more than it needs."
