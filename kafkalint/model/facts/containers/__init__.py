"""Container images, their environment variables, and administrative services beside the brokers."""
