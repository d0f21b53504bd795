"""The settings of one Java property file, and the program that it configures.

Code belongs here if it needs only that file. `server_files` adds its templates and surroundings.
"""
