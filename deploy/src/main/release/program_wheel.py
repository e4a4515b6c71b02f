"""Packs a distribution as a wheel: the package actornas, with the program in actornas/program.

    python3 program_wheel.py DISTRIBUTION FOLDER

prints the name of the wheel. The same distribution always gives the same bytes. This module is also the backend
(PEP 517) with which pip builds the repository.
"""

from __future__ import annotations

import argparse
import base64
import csv
import hashlib
import io
import re
import stat
import subprocess
import sys
import tempfile
import tomllib
import zipfile
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

# The platform tag for each variant of TensorFlow's native library. Its JNI part needs glibc 2.34.
_MANYLINUX = "manylinux_2_34"
_PLATFORMS = {
    "linux-x86_64": f"{_MANYLINUX}_x86_64",
    "linux-x86_64-gpu": f"{_MANYLINUX}_x86_64",
    "linux-arm64": f"{_MANYLINUX}_aarch64",
    "macosx-arm64": "macosx_12_0_arm64",
}


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: str | None = None) -> str:
    """Builds the program in the current folder, and packs it for this machine."""
    maven = ["./mvnw", "--batch-mode", "-q", "-pl", "deploy", "-am", "-Dunchecked", "package"]
    if subprocess.run(maven, stdin=subprocess.DEVNULL, check=False).returncode:
        sys.exit("Maven could not build actor-nas. It needs a JDK, 25 or newer. The wheel of a release needs no build.")
    return pack(Path("deploy/target/actor-nas"), Path(wheel_directory), is_local=True)


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    """Packs the last commit of the clone in the current folder."""
    project = tomllib.loads(Path("python/pyproject.toml").read_text(encoding="utf-8"))["project"]
    project["version"] = _version(Path())
    name = f"{project['name']}-{project['version']}"
    target = Path(sdist_directory, f"{name}.tar.gz").absolute()
    with tempfile.TemporaryDirectory() as scratch:
        facts = Path(scratch, "PKG-INFO")
        facts.write_text("".join(f"{line}\n" for line in _metadata(project)), encoding="utf-8")
        git = ["git", "archive", f"--prefix={name}/", f"--add-file={facts}", f"--output={target}", "HEAD"]
        if subprocess.run(git, check=False).returncode:
            sys.exit("A source distribution is made from a clone of actor-nas, with Git 2.29 or newer.")
    return target.name


def _version(root: Path) -> str:
    source = (root / "python/actornas/_version.py").read_text(encoding="utf-8")
    return str(re.findall(r'__version__ = "(.+)"', source)[0])


def pack(distribution: Path, folder: Path, is_local: bool = False) -> str:
    """Writes the wheel, and returns its name. A local wheel demands no version of glibc, as tuning needs none."""
    variant = _variant(distribution)
    project = tomllib.loads((distribution / "python/pyproject.toml").read_text(encoding="utf-8"))["project"]
    project["version"] = _version(distribution) + ("+gpu" if variant.endswith("-gpu") else "")
    readme = (distribution / "python" / project["readme"]).read_text(encoding="utf-8")
    tag = "py3-none-" + _PLATFORMS[variant].replace(_MANYLINUX, "linux" if is_local else _MANYLINUX)
    name = f"{project['name']}-{project['version']}"
    texts = {
        "METADATA": "".join(f"{line}\n" for line in _metadata(project)) + f"\n{readme}",
        **{file: (distribution / file).read_text(encoding="utf-8") for file in ("LICENSE", "NOTICE")},
        "WHEEL": f"Wheel-Version: 1.0\nGenerator: actor-nas\nRoot-Is-Purelib: false\nTag: {tag}\n",
        "entry_points.txt": "[console_scripts]\nnas = actornas._client.bundled:main\n",
    }
    target = folder / f"{name}-{tag}.whl"
    with zipfile.ZipFile(target, "w") as wheel:
        rows = [
            _add(wheel, path, file.read_bytes(), is_program=bool(file.stat().st_mode & stat.S_IXUSR))
            for path, file in _files(distribution)
        ]
        rows += [_add(wheel, f"{name}.dist-info/{file}", text.encode()) for file, text in texts.items()]
        record = io.StringIO()
        csv.writer(record).writerows([*rows, (f"{name}.dist-info/RECORD", "", "")])
        _add(wheel, f"{name}.dist-info/RECORD", record.getvalue().encode())
    return target.name


def _variant(distribution: Path) -> str:
    found = [one for one in _PLATFORMS if any(distribution.glob(f"lib/tensorflow-core-native-*-{one}.jar"))]
    if len(found) != 1:
        sys.exit(f"{distribution}/lib has TensorFlow for {len(found)} platforms. A distribution has it for one.")
    return found[0]


def _metadata(project: Mapping[str, Any]) -> Iterator[str]:
    yield "Metadata-Version: 2.1"
    yield f"Name: {project['name']}"
    yield f"Version: {project['version']}"
    yield f"Summary: {project['description']}"
    yield "License: Apache-2.0"
    yield "Description-Content-Type: text/markdown"
    yield from (f"Project-URL: {label}, {url}" for label, url in project["urls"].items())
    yield f"Requires-Python: {project['requires-python']}"
    yield from (f"Classifier: {one}" for one in project["classifiers"])
    yield from (f"Requires-Dist: {one}" for one in project.get("dependencies", ()))
    for extra, packages in project.get("optional-dependencies", {}).items():
        yield f"Provides-Extra: {extra}"
        yield from (f'Requires-Dist: {one}; extra == "{extra}"' for one in packages)


def _files(distribution: Path) -> Iterator[tuple[str, Path]]:
    """Yields the files with their paths in the wheel. An archive of classes suits only the Java that wrote it."""
    for file in sorted(distribution.rglob("*")):
        path = file.relative_to(distribution)
        if not file.is_file() or file.suffix in (".aot", ".pyc"):
            continue
        if path.is_relative_to("python/actornas"):
            yield str(path.relative_to("python")), file
        elif not path.is_relative_to("python"):
            yield f"actornas/program/{path}", file


def _add(wheel: zipfile.ZipFile, path: str, content: bytes, is_program: bool = False) -> tuple[str, str, int]:
    """Returns the file's row of RECORD."""
    entry = zipfile.ZipInfo(path)
    entry.external_attr = (stat.S_IFREG | (0o755 if is_program else 0o644)) << 16
    wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
    return path, f"sha256={digest}", len(content)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Packs a distribution of actor-nas as a wheel.")
    parser.add_argument("distribution", type=Path)
    parser.add_argument("folder", type=Path)
    print(pack(**vars(parser.parse_args())))
