"""The next step for a Kubernetes deployment that could not be evaluated.

Readers describe the obstacle, and `RenderObstacle.offer` alone chooses the advice. It never offers
a command that would stop where kafkalint did.
"""

from dataclasses import dataclass

from kafkalint.core import render_commands
from kafkalint.core.phrases import Reason, phrase


@dataclass(frozen=True, kw_only=True)
class RenderObstacle:
    """What the files show about the way to evaluate a deployment. Empty texts do not apply.

    Attributes:
        missing_file: A file that the deployment needs, and that does not exist.
        broken_file: A file that the real tool rejects too.
        local_chart: The directory of a chart that `values` complete.
        values: The values files with which `local_chart` can be checked, in order.
        tool_command: The command of the real tool, if the files have all that it needs.
        uses_strimzi: Whether the brokers are Strimzi's resources rather than workloads.
        namespace: The namespace of the brokers.
    """

    missing_file: str = ""
    broken_file: str = ""
    local_chart: str = ""
    values: tuple[str, ...] = ()
    tool_command: str = ""
    uses_strimzi: bool = False
    namespace: str = ""

    def offer(self) -> Reason:
        """Return the first advice that applies. The last resort is to ask Kubernetes."""
        if self.missing_file:
            return phrase("advice.generate-file", path=self.missing_file)
        if self.broken_file:
            return phrase("advice.repair-file", path=self.broken_file)
        if self.values:
            return render_commands.check_chart(self.local_chart, self.values)
        if self.tool_command:
            return render_commands.run(self.tool_command)
        kinds = (
            render_commands.STRIMZI_KINDS if self.uses_strimzi else render_commands.WORKLOAD_KINDS
        )
        return render_commands.run(render_commands.kubectl_command(kinds, self.namespace))
