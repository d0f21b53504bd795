"""Authentication of clients, and the secrets for it."""
