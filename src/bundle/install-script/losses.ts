/** The check that `copy.sh`, the tasks for Ansible and `install.sh` run before they replace files. */
import { linesAfterShebang } from '../runner/runner-files.ts';

const sources = import.meta.glob<string>('./*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The shell function `find_losses`, and those that it calls. */
export const lossFunctions: readonly string[] = ['./provided.sh', './losses.sh'].flatMap((name) =>
  linesAfterShebang(sources[name]),
);

/** Whether `find_losses` understands the file at `path` on a host. */
export const canLoseSomething = (path: string): boolean =>
  /^\/etc\/(?:haproxy\/haproxy\.cfg|nginx\/nginx\.conf|keepalived\/keepalived\.conf|containerd\/config\.toml|rancher\/\w+\/config\.yaml)$|\/kube-vip\.yaml$/.test(
    path,
  );
