"""Checks of container images, their variables, and the services beside the brokers."""
