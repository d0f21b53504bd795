"""`kafkalint explain`: documentation of rules, requirements, settings and subjects."""

import click

from kafkalint.cli import options
from kafkalint.cli.arguments import ExplainArguments, pass_arguments
from kafkalint.cli.configured import Command, config_options
from kafkalint.cli.local_path import LocalPath
from kafkalint.cli.verbose import verbose_option


@click.command(
    cls=Command,
    context_settings=options.SETTINGS,
    epilog=options.examples(
        "kafkalint explain min-isr-too-low",
        "kafkalint explain authentication infra",
        "kafkalint explain min.insync.replicas",
    ),
)
@click.argument(
    "name",
    metavar="REQUIREMENT|RULE|KEY|KIND",
    shell_complete=options.completed_from(options.selectors),
)
@click.argument("paths", metavar="[PATH]...", nargs=-1, type=LocalPath(), is_eager=True)
@click.option(
    "--kafka-version",
    metavar="VERSION",
    callback=options.kafka_version,
    help="Kafka version for a setting (default: the newest that has it), or for PATH.",
)
@options.rules_option
@options.cluster_option
@options.input_options
@options.exclude_options
@config_options
@verbose_option
@options.color_option
@options.language_option
@pass_arguments(ExplainArguments)
def command(ctx: click.Context, args: ExplainArguments) -> None:
    """Explain a requirement, a rule, a Kafka setting, an image's variable or a kind of subject.

    REQUIREMENT (zones): when it is met, and the section of the guide that asks for it; `guide`
    stands for all nine. RULE (min-isr-too-low): what it checks, why, the fix, and examples. KEY
    (min.insync.replicas, or KAFKA_MIN_INSYNC_REPLICAS): meaning, default by version, defaults of
    images and platforms, and related rules. KIND (broker, listener, topic): the fields that your
    own rules can use.

    REQUIREMENT PATH shows how the clusters at PATH meet it: the steps in a safe order if they are
    already running. Unless these show the settings, the edits for a new cluster follow.
    RULE PATH shows the fix for the clusters at PATH, as in production. For
    no-client-authentication, this is the whole procedure to TLS, SCRAM and ACLs.
    """
    # Deferred, because `check` imports this module to offer the command with the same options.
    from kafkalint.cli.pages.selection import show_page

    show_page(ctx, args)
