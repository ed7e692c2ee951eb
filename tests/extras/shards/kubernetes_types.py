"""What the Kubernetes API takes of a ConfigMap and of a Job: their fields and types, and some of its rules."""

import re

# "name:type", "!" for what must be there, "[...]" for lists. Only what a manifest of ours may ever want.
OBJECTS = {
    "ConfigMap": "!apiVersion:str !kind:str metadata:ObjectMeta data:Texts binaryData:Texts immutable:bool",
    "Job": "!apiVersion:str !kind:str metadata:ObjectMeta spec:JobSpec",
    "ObjectMeta": "name:str generateName:str namespace:str labels:Texts annotations:Texts",
    "JobSpec": "!template:PodTemplate completionMode:str completions:int parallelism:int backoffLimit:int "
               "backoffLimitPerIndex:int maxFailedIndexes:int activeDeadlineSeconds:int ttlSecondsAfterFinished:int "
               "suspend:bool podFailurePolicy:PodFailurePolicy podReplacementPolicy:str",
    "PodFailurePolicy": "!rules:[Rule]",
    "Rule": "!action:str onExitCodes:ExitCodes onPodConditions:[PodCondition]",
    "ExitCodes": "containerName:str !operator:str !values:[int]",
    "PodCondition": "!type:str !status:str",
    "PodTemplate": "metadata:ObjectMeta spec:PodSpec",
    "PodSpec": "!containers:[Container] initContainers:[Container] restartPolicy:str volumes:[Volume] "
               "activeDeadlineSeconds:int terminationGracePeriodSeconds:int nodeSelector:Texts serviceAccountName:str",
    "Container": "!name:str image:str imagePullPolicy:str command:[str] args:[str] workingDir:str env:[Variable] "
                 "resources:Resources volumeMounts:[Mount]",
    "Variable": "!name:str value:str",
    "Resources": "requests:Quantities limits:Quantities",
    "Mount": "!name:str !mountPath:str subPath:str readOnly:bool",
    "Volume": "!name:str configMap:ConfigMapVolume persistentVolumeClaim:Claim",
    "ConfigMapVolume": "name:str items:[Item] defaultMode:int optional:bool",
    "Item": "!key:str !path:str mode:int",
    "Claim": "!claimName:str readOnly:bool",
}
VERSIONS = {"ConfigMap": "v1", "Job": "batch/v1"}
QUANTITY = re.compile(r"[0-9]+(\.[0-9]+)?(m|[kMGT]|[KMGT]i)?")
PLAIN = {"str": str, "int": int, "bool": bool}


def problems_of(value, kind, place):
    """Every way in which `value` is not what the API calls `kind`."""
    if kind.startswith("["):
        if not isinstance(value, list):
            return [f"{place} is no list"]
        return [p for i, one in enumerate(value) for p in problems_of(one, kind[1:-1], f"{place}[{i}]")]
    if kind in PLAIN:
        return [] if type(value) is PLAIN[kind] else [f"{place} is {value!r}, no {kind}"]
    if not isinstance(value, dict):
        return [f"{place} is {value!r}, no {kind}"]
    if kind == "Texts":
        return [f"{place}.{key} is no text" for key, one in value.items() if not isinstance(one, str)]
    if kind == "Quantities":
        return [f"{place}.{key} is {one!r}" for key, one in value.items()
                if key not in ("cpu", "memory") or not QUANTITY.fullmatch(str(one))]
    fields = dict(field.lstrip("!").split(":", 1) for field in OBJECTS[kind].split())
    needed = [field[1:].split(":")[0] for field in OBJECTS[kind].split() if field[0] == "!"]
    found = [f"{place}.{key} is missing" for key in needed if key not in value]
    for key, one in value.items():
        found += problems_of(one, fields[key], f"{place}.{key}") if key in fields else [f"{place} has no {key}"]
    return found


def broken_rules(job, config_maps):
    """What the API refuses although every type is right."""
    spec, pod = job["spec"], job["spec"]["template"]["spec"]
    found = []
    if not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", job["metadata"]["name"]):
        found.append("the name is no DNS label")
    if pod.get("restartPolicy") != "Never" and {"podFailurePolicy", "backoffLimitPerIndex"} & set(spec):
        found.append("such retries need restartPolicy: Never")
    if "backoffLimitPerIndex" in spec and spec.get("completionMode") != "Indexed":
        found.append("backoffLimitPerIndex is for Indexed Jobs")
    for rule in spec.get("podFailurePolicy", {}).get("rules", []):
        if rule["action"] not in ("FailJob", "FailIndex", "Ignore", "Count"):
            found.append(f"no action {rule['action']}")
        if ("onExitCodes" in rule) == ("onPodConditions" in rule):
            found.append("a rule is on exit codes or on conditions")
    volumes = {volume["name"]: volume for volume in pod.get("volumes", [])}
    for container in pod["containers"]:
        found += [f"no volume {mount['name']}" for mount in container.get("volumeMounts", [])
                  if mount["name"] not in volumes]
    for volume in volumes.values():
        if "configMap" in volume:
            there = config_maps[volume["configMap"]["name"]]
            keys = {**there.get("data", {}), **there.get("binaryData", {})}
            found += [f"no key {item['key']}" for item in volume["configMap"].get("items", [])
                      if item["key"] not in keys]
    return found
