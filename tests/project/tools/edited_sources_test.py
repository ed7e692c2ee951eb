#!/usr/bin/env python3
"""A source that is being edited compiles by itself (cmake/FlatlineQuick.cmake). The room here has 24 sources."""

import json
import shutil
import time
from pathlib import Path

import repository
from program import SOURCE
from repository import RepositoryTest

LISTS = f"""cmake_minimum_required(VERSION 4.4)
project(room LANGUAGES CXX)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include("{SOURCE}/cmake/FlatlineQuick.cmake")
file(GLOB sources src/*.cpp)
add_library(room STATIC ${{sources}})
flatline_join(room ${{sources}})
"""
NAMES = [f"{number:02}.cpp" for number in range(24)]


class EditedSources(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.commit({"CMakeLists.txt": LISTS, **{f"src/{name}": "" for name in NAMES}})

    def edit(self, *names):
        time.sleep(0.02)  # The times of files advance in ticks.
        for name in names:
            with (self.work / "src" / name).open("a") as file:
                file.write("// edited\n")

    def configure(self):
        """The sources that compile alone, and the sources of each unit. Each source must compile exactly once."""
        build = self.folder / "build"
        done = self.attempt("cmake", "-S", ".", "-B", build, "-DCMAKE_UNITY_BUILD=ON")
        self.assertEqual(done.returncode, 0, done.stdout)
        files = [Path(entry["file"]) for entry in json.loads((build / "compile_commands.json").read_text())]
        alone = sorted(file.name for file in files if file.parent.name == "src")
        units = [[line[-7:-1] for line in file.read_text().splitlines()] for file in files if file.name not in alone]
        self.assertEqual(sorted(sum(units, alone)), NAMES)
        return alone, units

    def test_an_edit_takes_a_source_out_and_the_next_one_changes_at_most_one_unit(self):
        self.assertEqual(self.configure(), ([], [NAMES]))
        self.edit("03.cpp")
        first = self.configure()
        self.assertEqual(first[0], ["03.cpp"])
        self.edit("03.cpp")
        self.commit({})
        self.assertEqual(self.configure(), first)
        self.edit("20.cpp")
        alone, units = self.configure()
        self.assertEqual((alone, len(units)), (["03.cpp", "20.cpp"], 4))
        self.assertEqual(units[:3], first[1][:3])

    def test_a_new_build_folder_asks_git(self):
        self.edit("05.cpp")
        self.assertEqual(self.configure()[0], ["05.cpp"])
        self.assertEqual(self.configure()[0], ["05.cpp"])

    def test_a_change_of_many_sources_joins_them_again(self):
        shutil.rmtree(self.work / ".git")
        self.configure()
        self.edit(*NAMES[:6])
        self.assertEqual(self.configure()[0], NAMES[:6])
        self.edit("10.cpp")
        self.assertEqual(self.configure()[0], ["10.cpp"])
        self.edit(*NAMES[:7])
        self.assertEqual(self.configure(), ([], [NAMES]))


if __name__ == "__main__":
    repository.main()
