apiVersion: v2
name: orders
version: 1.4.0
appVersion: "4.2.0"
