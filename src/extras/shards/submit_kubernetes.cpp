#include <cstdint>
#include <nlohmann/json.hpp>

#include "shards/filled.hpp"
#include "shards/submit.hpp"

namespace flatline::study {
namespace {

constexpr const char* kManifest =
    R"(# Sweeps on Kubernetes (1.29 or later) in shards. When all are done, this merges their results:
#   @release@
# To go on after a failure: kubectl replace --force -f THIS-FILE
apiVersion: v1
kind: ConfigMap
metadata:
  name: @name@
data:
  scenario.json: |
@scenario@
binaryData:@binary@
---
apiVersion: batch/v1
kind: Job
metadata:
  name: @name@
spec:
  completionMode: Indexed
  completions: @shards@
  parallelism: @at_once@  # shards at a time
  backoffLimitPerIndex: 3
  podFailurePolicy:
    rules:
      # The command line or the scenario is wrong, or the folder is another sweep's or cannot be
      # written: no shard will ever succeed.
      - action: FailJob
        onExitCodes: {operator: In, values: [2, 3, 4]}
      # Stopped, or its node is needed: a new pod goes on where it was. This is no failure.
      - action: Ignore
        onExitCodes: {operator: In, values: [75]}
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          image: @image@
          command: @sweep@
          workingDir: /results
          resources:
            requests: {cpu: @cpus@, memory: @memory@}
            limits: {memory: @memory@}
          volumeMounts:
            - {name: scenario, mountPath: /scenario}
            - {name: results, mountPath: /results}
      volumes:
        - name: scenario
          configMap:
            name: @name@
            items:@items@
        - name: results
          persistentVolumeClaim: {claimName: @claim@}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: @name@-merge
spec:
  suspend: true  # until all shards are done
  backoffLimit: 3
  podFailurePolicy:
    rules:
      # 5: shards are missing. 10: done, but no setting surely meets the targets.
      - action: FailJob
        onExitCodes: {operator: In, values: [2, 3, 5, 10]}
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: @image@
          command: @merge@
          workingDir: /results
          resources:
            requests: {cpu: 1, memory: @memory@}
            limits: {memory: @memory@}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: @claim@}
)";

// JSON is YAML. ASCII only: some of the other line ends would end a line of YAML, too.
std::string in_yaml(const nlohmann::json& value) {
  return value.dump(-1, ' ', true);
}

std::string base64(const std::string& bytes) {
  constexpr const char* kDigits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string out;
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    std::uint32_t three = 0;
    for (std::size_t k = i; k < i + 3; ++k)
      three = three << 8 | (k < bytes.size() ? static_cast<unsigned char>(bytes[k]) : 0U);
    for (std::size_t k = 0; k < 4; ++k)
      out += i + k <= bytes.size() ? kDigits[three >> (18 - 6 * k) & 63U] : '=';
  }
  return out;
}

// A JSON document as a block of YAML.
std::string block(const std::string& json) {
  const std::string text = nlohmann::ordered_json::parse(json).dump(2, ' ', true);
  std::string out = "    ";
  for (const char c : text) out += c == '\n' ? std::string("\n    ") : std::string(1, c);
  return out;
}

}  // namespace

std::string kubernetes_merge_command(const Submission& what) {
  // kubectl wait would go on waiting for a Job that has failed.
  const std::string job = "job/" + what.name;
  return "until kubectl get " + job + " -o jsonpath='{.status.conditions[*].type}'" +
         " | grep -Ew 'Complete|Failed'; do sleep 10; done; " +
         "kubectl wait --for=condition=complete --timeout=0s " + job + " && kubectl patch " + job +
         R"(-merge -p '{"spec":{"suspend":false}}')";
}

std::string kubernetes_manifest(const Submission& what, const KubernetesWishes& wishes) {
  const std::string shards = std::to_string(what.shards);
  std::vector<std::string> sweep{what.program, "sweep"};
  sweep.insert(sweep.end(), what.input.begin(), what.input.end());
  sweep.insert(sweep.end(), {"--out", what.out, "--jobs", std::to_string(what.cpus), "--shard",
                             "auto/" + shards});
  const std::string merge = what.program + " merge " + for_shell(what.out);
  std::string binary;
  std::string items = "\n              - {key: scenario.json, path: scenario.json}";
  for (std::size_t i = 0; i < wishes.files.size(); ++i) {
    const std::string key = "file-" + std::to_string(i + 1);
    binary += "\n  " + key + ": " + base64(wishes.files[i].text);
    items += "\n              - {key: " + key + ", path: " + in_yaml(wishes.files[i].name) + "}";
  }
  return filled(kManifest, {{"name", what.name},
                            {"release", kubernetes_merge_command(what)},
                            {"scenario", block(wishes.scenario)},
                            {"binary", binary},
                            {"items", items},
                            {"shards", shards},
                            {"at_once", what.at_once == 0 ? shards : std::to_string(what.at_once)},
                            {"image", in_yaml(wishes.image)},
                            {"sweep", in_yaml(sweep)},
                            {"merge", in_yaml({"sh", "-c", "exec " + merge + " >/dev/null"})},
                            {"cpus", std::to_string(what.cpus)},
                            {"memory", what.memory + "i"},
                            {"claim", in_yaml(wishes.claim)}});
}

}  // namespace flatline::study
