"""The programs that print, copy or edit text, as steps of a table of files."""

import posixpath
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace

from kafkalint.core.regex import regex
from kafkalint.interpreters.commands import setting_keys
from kafkalint.interpreters.scripts import sed
from kafkalint.interpreters.scripts.files import (
    Edit,
    File,
    FileTable,
    Line,
    UnknownEdit,
    absolute,
    edited,
)
from kafkalint.interpreters.scripts.programs import Arguments, Call, parse_arguments
from kafkalint.interpreters.words import UNKNOWN_PART, Word, interpret_escapes, is_known
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.knowledge.images.distribution import sample_files

_ECHO_OPTIONS = regex(r"-[neE]+")
_CONVERSION = regex(r"(%.?)")
_CLOUD_CLIENTS = ("aws", "az", "gcloud")
"""They get keys as the names of secrets and tags, and edit no setting."""
_ENVIRONMENT_REFERENCE = regex(r"\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)\}")
RELEASE_ARCHIVE = regex(r"(?P<directory>kafka_2\.\d+-(?P<release>\d+(?:\.\d+){2,3}))\.tgz")
"""The name of Apache's binary releases, and of the directory in them."""
_VERSIONED_ARCHIVE = regex(r"([A-Za-z][A-Za-z_-]*)[-_]v?\d+\.\d")
"""By convention, such an archive holds one directory whose name starts like its own."""
_CHANGE_WORKING_DIRECTORY = ("unzip", "patch", "git")
_STANDARD_INPUT = ("-", "/dev/stdin")
_SED_OPTIONS = frozenset("-i --in-place -e --expression -E -r --regexp-extended".split())
_COPY_OPTIONS = frozenset("-a -f -L -p -r -R -u -v -D -m -o -g --force --recursive".split())
"""Options of cp, mv and install that do not change what is copied where."""
_TAR_OPTIONS = ("-f", "-C", "--file", "--directory", "--strip-components", "--strip")


def invalidate_named_files(call: Call, files: FileTable) -> None:
    """Record that a program which is not evaluated may change whatever its arguments name.

    An unknown argument counts as a path only if the program also gets one of a broker's keys.
    """
    invalidate_named_paths(call, files)
    if call.program in _CLOUD_CLIENTS:
        return
    values = (text.partition("=")[2] if text.startswith("-") else text for text in call.texts)
    paths = [text for text in values if _is_unknown_path(text)]
    if paths and any(map(exists_in_any_version, setting_keys(_mentions(call)))):
        for path in paths:
            files.invalidate(call.absolute(path), call.step)


def invalidate_named_paths(call: Call, files: FileTable) -> None:
    """Record that a call may change the files and directories whose names it shows."""
    for text in call.texts:
        for path in dict.fromkeys((text, text.rpartition("=")[2], *text.split(":"))):
            if _is_path(path) and call.absolute(path) != "/":  # as in `jq .` or `df /`
                files.invalidate(call.absolute(path), call.step)
    if call.program in _CHANGE_WORKING_DIRECTORY and call.directory != "/":
        files.invalidate(call.directory, call.step)
    # A path can also be part of a quoted program, or of the input.
    mentions = _mentions(call)
    for path, _ in files.items():
        name = posixpath.basename(path)
        if "." in name and name in mentions:
            files.invalidate(path, call.step)


def _mentions(call: Call) -> str:
    return " ".join([*call.texts, call.input.text if call.input else ""])


def _is_unknown_path(text: str) -> bool:
    return not is_known(text) and not UNKNOWN_PART.sub("", text).strip("/*")


def _is_path(text: str) -> bool:
    """Return whether a word is a path with a known name, rather than a word or a variable."""
    known_text = UNKNOWN_PART.sub("", text)
    if text in (".", "..", "./") or text.endswith((".properties", ".*")) or text == "*":
        return True
    return "/" in known_text and bool(known_text.strip("/*")) and not text.startswith("//")


def _unknown_command(call: Call, files: FileTable) -> File:
    """Invalidate every operand, because the program is known to write to one of them."""
    for text in call.texts:
        if not text.startswith("-"):
            files.invalidate(call.absolute(text), call.step)
    invalidate_named_files(call, files)
    return File.unknown(call.step.origin)


def _input_of(call: Call, operands: list[Word], files: FileTable) -> File:
    """Return the text of the files that a filter reads, or else of its standard input."""
    parts = []
    for path in [word.text for word in operands] or _STANDARD_INPUT[:1]:
        if path in _STANDARD_INPUT:
            parts.append(call.input or File.unknown(call.step.origin))
        elif path == "/dev/null":
            parts.append(File())
        else:
            parts.append(files.read(call.absolute(path)))
    text, *rest = parts
    for part in rest:
        files.budget.write(len(part.text))
        text = text.followed_by(part, replace(call.step, is_certain=True))
    return text


def _nothing(call: Call, files: FileTable) -> File:
    return File()


def _echo(call: Call, files: FileTable) -> File:
    words = list(call.arguments)
    options = ""
    while words and _ECHO_OPTIONS.fullmatch(words[0].text):
        options += words.pop(0).text
    text = " ".join(word.text for word in words)
    if "e" in options:
        text = interpret_escapes(text)
    elif "\\n" in text:
        return File.unknown(call.step.origin)  # Bash prints the backslash, and dash a line break.
    origin = words[-1].origin if words else call.step.origin
    return File.of_text(text if "n" in options else f"{text}\n", origin)


def _printf(call: Call, files: FileTable) -> File:
    if not call.arguments or call.texts[0].startswith("-"):
        return File.unknown(call.step.origin)
    template, *values = call.arguments
    parts = _CONVERSION.split(template.text)
    if not set(parts[1::2]) <= {"%s", "%d", "%%"}:
        return File.unknown(call.step.origin)

    output = File()
    certain = replace(call.step, is_certain=True)
    while True:  # The template is reused until all values are printed.
        count = len(values)
        origin = values[0].origin if values else template.origin
        text = "".join(_printed(part, values) for part in parts)
        files.budget.write(len(text))
        files.budget.spend(len(output.lines))
        output = output.followed_by(File.of_text(text, origin), certain)
        if len(values) in (0, count):
            return output


def _printed(part: str, values: list[Word]) -> str:
    """Return a part of a template of printf, taking its value from `values`."""
    if part == "%%":
        return "%"
    if part in ("%s", "%d"):
        return values.pop(0).text if values else ""
    return interpret_escapes(part)


def _cat(call: Call, files: FileTable) -> File:
    arguments = parse_arguments(call.arguments)
    if arguments.options:
        return File.unknown(call.step.origin)
    return _input_of(call, arguments.operands, files)


def _tee(call: Call, files: FileTable) -> File:
    arguments = parse_arguments(call.arguments)
    text = _input_of(call, [], files)
    change = files.append if arguments.has("-a", "--append") else files.write
    for path in arguments.operands:
        change(call.absolute(path.text), text, call.step)
    return text


def _envsubst(call: Call, files: FileTable) -> File:
    def substituted(line: Line) -> Iterator[Line]:
        pieces = _ENVIRONMENT_REFERENCE.split(line.text)
        text = pieces[0]
        for bare, braced, after in zip(pieces[1::3], pieces[2::3], pieces[3::3], strict=True):
            name = bare or braced
            value = None if call.arguments else call.environment.values.get(name)
            text += (value.text if value else f"${{{name}}}") + after
            files.budget.write(len(text))
        yield from (replace(line, text=new.text) for new in File.of_text(text, line.origin).lines)

    return edited(_input_of(call, [], files), substituted, replace(call.step, is_certain=True))


def _sed(call: Call, files: FileTable) -> File:
    # All letters after `-i` are the suffix of a backup, even those of other options.
    words = [replace(word, text="-i") if word.text[:2] == "-i" else word for word in call.arguments]
    arguments = parse_arguments(words, ("-e", "--expression", "-f", "--file"))
    operands = list(arguments.operands)
    scripts = arguments.values("-e", "--expression")
    if operands and not scripts and not arguments.has("-f", "--file"):
        scripts.append(operands.pop(0))

    if not arguments.has("-i", "--in-place"):
        text = _input_of(call, operands, files)
        for edit in _edits(arguments, scripts, text, files):
            files.budget.spend(len(text.lines))
            text = edited(text, edit, replace(call.step, is_certain=True))
        return text

    for operand in operands:
        pattern = call.absolute(operand.text)
        for path in files.matches(pattern) or [pattern]:
            for edit in _edits(arguments, scripts, files.read(path), files):
                files.substitute(path, edit, call.step)
    return File()


def _unknown_edit(line: Line) -> Iterator[Line]:
    raise UnknownEdit


def _edits(arguments: Arguments, scripts: list[Word], file: File, files: FileTable) -> list[Edit]:
    """Return the commands of a call of sed. It is one unknown edit unless all substitute."""
    if any(name not in _SED_OPTIONS for name, _ in arguments.options):
        return [_unknown_edit]
    is_extended = arguments.has("-E", "-r", "--regexp-extended")
    edits: list[Edit] = []
    try:
        for script in scripts:
            edits += sed.parse(script, file, files.budget, is_extended=is_extended)
    except UnknownEdit:
        return [_unknown_edit]
    return edits


def _copy(call: Call, files: FileTable) -> File:
    """Evaluate cp, mv or install."""
    arguments = parse_arguments(call.arguments, ("-m", "-o", "-g"))
    if call.program == "install" and arguments.has("-d"):
        return _mkdir(call, files)
    if len(arguments.operands) < 2 or not _COPY_OPTIONS.issuperset(dict(arguments.options)):
        return _unknown_command(call, files)

    *sources, destination = (word.text for word in arguments.operands)
    target = call.absolute(destination)
    is_directory = len(sources) > 1 or destination.endswith("/") or files.is_directory(target)
    for source in sources:
        if source in _STANDARD_INPUT:
            files.write(target, _input_of(call, [], files), call.step)
        elif source.endswith("/."):
            _copy_path(call, call.absolute(source), target, files)
        else:
            _copy_matches(call, call.absolute(source), target, is_directory, files)
    return File()


def _copy_matches(
    call: Call, pattern: str, target: str, is_directory: bool, files: FileTable
) -> None:
    sources = files.matches(pattern)
    if sources != [pattern] and not files.is_directory(posixpath.dirname(pattern)):
        # Files that are not shown may match too.
        name = posixpath.basename(pattern)
        files.invalidate(posixpath.join(target, name), call.step)
    for source in sources:
        inside = posixpath.join(target, posixpath.basename(source))
        if is_directory or len(sources) > 1:
            _copy_path(call, source, inside, files)
            continue
        _copy_path(call, source, target, files)
        if "." not in posixpath.basename(target) and not files.paths_below(source):
            # It may be a directory of the image. Later steps show which path they use.
            _copy_path(call, source, inside, files)


def _copy_path(call: Call, source: str, target: str, files: FileTable) -> None:
    names = files.paths_below(source)
    copies = {posixpath.join(source, name): posixpath.join(target, name) for name in names}
    if not copies:
        copies = {source: target}
    texts = {path: files.read(path) for path in copies}
    if names or texts[source].has_unknown_start:  # A directory may have files that are not shown.
        files.invalidate(target, call.step)
    for path, text in texts.items():
        files.write(copies[path], text, call.step)
        if call.program == "mv":
            files.write(path, File(), call.step)


def _link(call: Call, files: FileTable) -> File:
    arguments = parse_arguments(call.arguments)
    if len(arguments.operands) != 2:
        return _unknown_command(call, files)
    target, name = (word.text for word in arguments.operands)
    link = call.absolute(name)
    if not arguments.has("-n", "-T") and (name.endswith("/") or files.is_directory(link)):
        link = posixpath.join(link, posixpath.basename(target.rstrip("/")))
    # The target of a symbolic link is relative to the link.
    base = posixpath.dirname(link) if arguments.has("-s", "--symbolic") else call.directory
    targets = files.matches(absolute(target, base))
    if len(targets) != 1:
        return _unknown_command(call, files)
    files.link(link, targets[0], call.step)
    return File()


def _remove(call: Call, files: FileTable) -> File:
    for operand in parse_arguments(call.arguments).operands:
        path = call.absolute(operand.text)
        if not is_known(path) and not _is_path(operand.text):
            continue  # Kafka does not start without its file, so this is another one.
        if files.read(path).lines:
            files.write(path, File(), call.step)
        else:
            files.invalidate(path, call.step)
    return File()


def _mkdir(call: Call, files: FileTable) -> File:
    for operand in parse_arguments(call.arguments, ("-m", "-o", "-g")).operands:
        files.make_directory(call.absolute(operand.text))
    return File()


def _download(call: Call, files: FileTable) -> File:
    """Evaluate curl or wget."""
    url = next((text for text in call.texts if "://" in text), "")
    name = posixpath.basename(url.partition("?")[0])
    if call.program == "curl":
        arguments = parse_arguments(call.arguments, ("-o", "--output", "--output-dir", "-H", "-X"))
        remote_name = name if arguments.has("-O", "--remote-name") else "-"
        path = arguments.value("-o", "--output") or remote_name
        directory = arguments.value("--output-dir")
    else:
        options = ("-O", "--output-document", "-P", "--directory-prefix")
        arguments = parse_arguments(call.arguments, options)
        path = arguments.value(*options[:2]) or name
        directory = arguments.value(*options[2:])

    download = replace(File.unknown(call.step.origin), download=url)
    if path and path != "-":
        files.write(call.absolute(posixpath.join(directory, path)), download, call.step)
    elif not path:
        invalidate_named_files(call, files)
    return download


def _tar(call: Call, files: FileTable) -> File:
    words = list(call.arguments)
    if words and not words[0].text.startswith("-"):
        words[0] = replace(words[0], text=f"-{words[0].text}")  # the traditional `tar xzf`
    arguments = parse_arguments(words, _TAR_OPTIONS)
    if not arguments.has("-x", "--extract"):
        return File.unknown(call.step.origin)

    directory = call.absolute(arguments.value("-C", "--directory"))
    name = _archive_name(call, arguments, files)
    archive = RELEASE_ARCHIVE.fullmatch(name)
    stripped = arguments.value("--strip-components", "--strip") or "0"
    if archive is None or stripped not in ("0", "1") or arguments.operands:
        if stripped == "0" and (versioned := _VERSIONED_ARCHIVE.match(name)):
            directory = posixpath.join(directory, f"{versioned[1]}*")
        files.invalidate(directory, call.step)
        return File.unknown(call.step.origin)

    if stripped == "0":
        directory = posixpath.join(directory, archive["directory"])
    files.invalidate(posixpath.join(directory, "config"), call.step)
    release = archive["release"]
    files.releases[release] = call.step.origin
    for path, texts in sample_files(release).items():
        lines = tuple(Line(f"{text}\n", call.step.origin, release=release) for text in texts)
        files.write(posixpath.join(directory, path), File(lines), call.step)
    return File.unknown(call.step.origin)


def _archive_name(call: Call, arguments: Arguments, files: FileTable) -> str:
    """Return the name under which the archive of a call of tar was published."""
    name = arguments.value("-f", "--file") or "-"
    if name in _STANDARD_INPUT:
        return posixpath.basename(call.input.download) if call.input else ""
    paths = files.matches(call.absolute(name))
    if len(paths) != 1:
        return ""
    published = posixpath.basename(files.read(paths[0]).download)
    return published if _VERSIONED_ARCHIVE.match(published) else posixpath.basename(paths[0])


COMMANDS: Mapping[str, Callable[[Call, FileTable], File]] = {
    ":": _nothing,
    "true": _nothing,
    "echo": _echo,
    "printf": _printf,
    "cat": _cat,
    "tee": _tee,
    "envsubst": _envsubst,
    "sed": _sed,
    "cp": _copy,
    "mv": _copy,
    "install": _copy,
    "ln": _link,
    "rm": _remove,
    "mkdir": _mkdir,
    "curl": _download,
    "wget": _download,
    "tar": _tar,
}
"""The function that applies each program to the files, and returns its standard output."""
