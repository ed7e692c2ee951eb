"""Configurations of the layers of a stack, with the settings that the trials in tests/data name."""

PATRONI_CHECK = "option httpchk GET /primary"
REDIS_CHECK = ("option tcp-check\n  tcp-check send info\\ replication\\r\\n\n  tcp-check expect string role:master\n"
               "  tcp-check send QUIT\\r\\n\n  tcp-check expect string +OK")


def haproxy(inter=3, fall=3, rise=2, timeout_check=5, check=PATRONI_CHECK, more="on-marked-down shutdown-sessions",
            **_):
    return (f"defaults\n  timeout connect 4s\n  timeout check {timeout_check}s\nlisten primary\n  {check}\n"
            f"  default-server inter {inter}s fall {fall} rise {rise} {more}\n"
            "  server a 10.0.0.1:5432 check port 8008\n  server b 10.0.0.2:5432 check port 8008\n")


def patroni(ttl=30, loop_wait=10, retry_timeout=10, failsafe_mode=False, store="etcd3:\n  hosts: e:2379", **_):
    return (f"scope: db\nrestapi:\n  listen: 0.0.0.0:8008\nbootstrap:\n  dcs:\n    ttl: {ttl}\n"
            f"    loop_wait: {loop_wait}\n    retry_timeout: {retry_timeout}\n"
            f"    failsafe_mode: {str(failsafe_mode).lower()}\n{store}\n")


def etcd(election_timeout=1000, **_):
    line = f"election-timeout: {election_timeout}\n" if election_timeout else ""
    return f"name: e\ndata-dir: /etcd\nlisten-peer-urls: http://e:2380\ninitial-cluster: e=http://e:2380\n{line}"


def scheduler(lease="15s", deadline="10s", retry="2s"):
    return (f"kind: KubeSchedulerConfiguration\nleaderElection:\n  leaseDuration: {lease}\n"
            f"  renewDeadline: {deadline}\n  retryPeriod: {retry}\n")


def kube_vip(*times, image="kube-vip"):
    values = {"vip_arp": "true", "vip_leaderelection": "true",
              **dict(zip(("vip_leaseduration", "vip_renewdeadline", "vip_retryperiod"), times))}
    return (f"kind: Pod\nspec:\n  containers:\n  - image: {image}\n    env:\n"
            + "".join(f'    - name: {name}\n      value: "{value}"\n' for name, value in values.items()))


def sentinel(down_after_ms=5000, **_):
    return f"sentinel monitor db 10.0.0.1 6379 2\nsentinel down-after-milliseconds db {down_after_ms}\n"


def probe(period, failures):
    return ("kind: Deployment\nspec:\n  containers:\n  - name: app\n    livenessProbe:\n"
            f"      periodSeconds: {period}\n      failureThreshold: {failures}\n")


def stack_of(settings):
    """The files of a set of trials, by their names."""
    if "down_after_ms" in settings:
        return {"haproxy.cfg": haproxy(check=REDIS_CHECK, **settings), "sentinel.conf": sentinel(**settings)}
    return {"haproxy.cfg": haproxy(**settings), "patroni.yml": patroni(**settings), "etcd.yml": etcd(**settings)}


def checked_server(settings):
    """haproxy.cfg with these options and timeouts, in milliseconds."""
    options = "".join(f" {key} {value}" for key, value in settings.items() if "timeout" not in key)
    lines = "".join(f"  {key.replace('_', ' ')} {value}\n" for key, value in settings.items() if "timeout" in key)
    return f"backend b\n  option httpchk\n  server s 10.0.0.1:80 check{options}\n{lines}"
