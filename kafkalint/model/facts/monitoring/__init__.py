"""Metrics, alerts and alarms."""
