"""The form in which a notebook is stored: executed, so that a reader sees its pictures, and free of the machine."""

import json

METADATA = {"kernelspec": {"display_name": "Python 3", "language": "python", "name": "python3"},
            "language_info": {"name": "python"}}


def written(book):
    """As Jupyter writes it."""
    return json.dumps(book, indent=1, sort_keys=True, ensure_ascii=False) + "\n"


def cleaned(book):
    """The notebook without traces of where and when it was edited and executed."""
    return {**book, "metadata": METADATA, "cells": [{**cell, "metadata": {}} for cell in book["cells"]]}
