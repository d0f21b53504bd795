# The Compose service of a broker or a controller. From the JSON Schema of the Compose
# Specification, with the options of the file formats 1 and 2.

read: [
  build.args.*, build.context, build.dockerfile, build.dockerfile_inline, build.target, command,
  configs.*, container_name, depends_on.*, deploy.endpoint_mode.*, deploy.labels.*, deploy.mode,
  deploy.placement.constraints, deploy.placement.max_replicas_per_node, deploy.replicas,
  deploy.resources.*, deploy.restart_policy.*, domainname.*, entrypoint, env_file.*, environment.*,
  extends.*, external_links.*, extra_hosts.*, healthcheck.*, hostname, image, labels.*, links.*,
  mem_limit*, net, network_mode, networks.*, ports.*, profiles, read_only.*, restart.*, scale,
  secrets.*, stop_grace_period.*, tmpfs, ulimits.*, user.*, volumes.*, volumes_from, working_dir,
]
irrelevant: [
  annotations, attach, blkio_config, build.cache_from, build.cache_to, build.entitlements,
  build.extra_hosts, build.isolation, build.labels, build.network, build.no_cache*, build.platforms,
  build.privileged, build.provenance, build.pull, build.sbom, build.secrets, build.shm_size,
  build.ssh, build.tags, build.ulimits, cap_add, cap_drop, cgroup, cgroup_parent, cpu*,
  credential_spec, deploy.placement.preferences, deploy.rollback_config, deploy.update_config,
  develop, device_cgroup_rules, devices, dns*, expose, gpus, group_add, init, ipc, isolation,
  label_file, log_driver, log_opt, logging, mac_address, mem_res*, mem_swap*,
  memswap_limit, models, oom_*, pid, pids_limit, platform, privileged, pull_*, runtime,
  security_opt, shm_size, stdin_open, stop_signal, storage_opt, sysctls, tty, use_api_socket,
  userns_mode, uts,
]
open:
  build.additional_contexts: all
  dockerfile: all
  post_start: all
  pre_stop: all
  provider: all
  volume_driver: [storage]
harmless:
  volume_driver: [local]
