"""Running clusters: how to reach one, what is read of it, and what that says.

    command line ─▶ client_properties   how to connect, configured like Kafka's own tools
                 ─▶ connection          whether that works, and why not
                 ─▶ cluster_reading     every fact that can be read, by what `collection` asks
                 ─▶ snapshot            plain data: all that was read, and what was refused
                 ─▶ model               the same clusters, nodes and topics that files describe

Nothing here is imported unless a running cluster or a snapshot of one is looked at.
"""
