/** Runs the real install.sh of a plan, and its commands for load balancers, on hosts that are folders. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { markFile } from '../../bundle/install-script/host-mark.ts';
import type { PlanItem } from '../../change/change-plan.ts';
import { balancerConfigPaths } from '../../change/host-changes/host-parts.ts';
import { filesOfHost } from '../../change/compare/host-files.ts';
import { planChange } from '../../change/make-plan.ts';
import { planBundle } from '../../change/output/plan-bundle.ts';
import type { Topology } from '../../design/model/topology.ts';
import { remoteCommands } from '../plans/replay-checks.ts';

/** A service is the files `running/UNIT` and `enabled/UNIT`. `touched` lists those that were acted on. */
const standIns = `
systemctl() (
  for unit; do :; done
  case $1 in
    is-active) [ -e "$ROOT/running/$unit" ]; exit ;;
    is-enabled) [ -e "$ROOT/enabled/$unit" ]; exit ;;
    daemon-reload) exit 0 ;;
    enable) : >"$ROOT/enabled/$unit" ;;
    disable) rm -f "$ROOT/enabled/$unit" ;;
  esac
  case $* in
    stop* | 'disable --now'*) rm -f "$ROOT/running/$unit" ;;
    start* | restart* | reload-or* | 'enable --now'*) : >"$ROOT/running/$unit" ;;
  esac
  echo "$unit" >>"$ROOT/touched"
)
install() { cp "$7" "$8" && chmod "$2" "$8"; }
nginx() { [ "$1" != -T ] || cat /etc/nginx/nginx.conf; }
for name in check_host check_network install_missing has_settings haproxy keepalived curl sysctl modprobe ip sleep; do eval "$name() { :; }"; done
nft() { [ "$*" != '-f -' ] || cat >>"$ROOT/home/nft-input"; }
if [ -e "$ROOT/lacks-nft" ]; then
  nft() { return 127; }
  command() { [ "$2" != nft ] && type "$2"; }
  install_missing() { case " $* " in *' nft '*) unset -f command; nft() { :; } ;; esac; }
fi
for name in has_firewalld has_ufw has_selinux; do eval "$name() { false; }"; done
`;

const playedCommands =
  /install\.sh(?! --dry)|(?:--now|stop) (?:keepalived|haproxy|nginx)|k8s-ha-firewall|\.peers/;

const configs: readonly string[] = Object.values(balancerConfigPaths);

/**
 * Who set up the hosts. With `extended`, the operator has added to Quorate's configs. `copied` hosts
 * have the files of “Config files”, but neither run the firewall rules nor have nft.
 */
export type HostOrigin = 'quorate' | 'handwritten' | 'extended' | 'copied';

export function hostsForPlan(from: Topology, to: Topology, origin: HostOrigin) {
  const root = fs.mkdtempSync(path.join(tmpdir(), 'quorate-plan-'));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  const plan = planChange(from, to);
  const files = planBundle({ ...plan, running: from, problems: [] }, { from: 'a', to: 'b' }, 'en');
  const names = [...new Set([...from.hosts, ...to.hosts].map(({ name }) => name))];
  const write = (host: string, file: string, text = ''): void => {
    fs.mkdirSync(path.dirname(path.join(root, host, file)), { recursive: true });
    fs.writeFileSync(path.join(root, host, file), text, {
      mode: file.endsWith('.sh') ? 0o755 : 0o666,
    });
  };
  const read = (host: string, file: string): string =>
    fs.readFileSync(path.join(root, host, file), 'utf8');
  const localise = (host: string, text: string): string =>
    text.replaceAll(/\/(?:etc|usr\/local|run|var\/backups)\//g, `${root}/${host}$&`);

  for (const name of names) {
    for (const file of ['etc/hosts', 'run/.keep', 'running/sshd', 'enabled/sshd', 'touched'])
      write(name, file);
  }
  for (const { id, name } of from.hosts) {
    if (origin === 'copied') write(name, 'lacks-nft');
    if (origin === 'quorate' || origin === 'extended') write(name, markFile, 'kubernetes\n');
    for (const [file, text] of Object.entries(filesOfHost(from, id))) {
      const isConfig = configs.includes(file);
      if (!file.startsWith('/') || (origin === 'handwritten' && !isConfig)) continue;
      const own = {
        quorate: text,
        copied: text,
        handwritten: text.replace(/.*/, ''),
        extended: `${text}include shop\n`,
      };
      write(name, file, isConfig ? own[origin] : text);
      const unit = isConfig
        ? file.split('/')[2]
        : /k8s-ha-firewall.service|etcd-backup.timer/.exec(file)?.[0];
      if (origin === 'copied' && !isConfig) continue;
      for (const state of unit ? ['running', 'enabled'] : []) write(name, `${state}/${unit}`);
    }
  }

  const upload = (host: string, folder: string): void => {
    for (const { path: file, content } of files.filter((each) =>
      each.path.startsWith(`${folder}/`),
    )) {
      const inside = file.slice(folder.length);
      const text =
        inside.lastIndexOf('/') === 0
          ? localise(
              host,
              content.replace(/^read_(?:plan_)?options "/m, (line) => standIns + line),
            )
          : content.replace('exec /usr/bin/curl', ':');
      write(host, `home/${host}${localise(host, inside)}`, text);
    }
  };
  /** Runs the `playedCommands` among `lines`. Returns what the first failing one prints. */
  const failureOf = (lines: readonly string[]): string | undefined => {
    let output = '';
    for (const line of lines) {
      // The only pipe that matters gives a host what the line before has printed.
      const input = line.startsWith('echo "$states" |') ? output : '';
      output = '';
      const [, receiver, folder] = /^\.\/on (\S+) --send (\S+)/.exec(line) ?? [];
      if (receiver && folder) upload(receiver, folder);
      for (const { name, command } of remoteCommands(line)) {
        if (!playedCommands.test(command)) continue;
        write(name, 'home/.keep');
        const { status, stdout, stderr } = spawnSync(
          'sh',
          ['-c', localise(name, `${standIns}eval ${command}`)],
          {
            cwd: path.join(root, name, 'home'),
            env: { PATH: '/usr/bin:/bin', ROOT: path.join(root, name) },
            input,
            encoding: 'utf8',
            timeout: 240_000,
          },
        );
        if (status !== 0) return `${name}: ${command}\n${stdout}${stderr}`;
        output += stdout;
      }
    }
    return undefined;
  };
  return {
    plan,
    read,
    write,
    /** Carries out a part of a step. The operator edits nothing, and confirms every edit. */
    carryOut(items: readonly PlanItem[]): string | undefined {
      for (const item of items) {
        const failure = failureOf('commands' in item ? item.commands : (item.byHand?.isDone ?? []));
        if (failure !== undefined && 'commands' in item) return failure;
        for (const note of failure?.match(/(?<=: touch ).*/g) ?? []) fs.writeFileSync(note, '');
      }
      return undefined;
    },
    /** The services that commands have acted on since the last call, as `HOST UNIT`. */
    takeTouchedServices: (): string[] =>
      names.flatMap((name) => {
        const units = read(name, 'touched').match(/.+/g) ?? [];
        write(name, 'touched');
        return units.map((unit) => `${name} ${unit}`);
      }),
    /** The mode and content of all files and services, by `HOST PATH`. */
    state: (): Record<string, string> =>
      Object.fromEntries(
        names.flatMap((name) =>
          fs
            .readdirSync(path.join(root, name), { recursive: true, encoding: 'utf8' })
            .flatMap((file) => {
              if (/^(?:home|touched|etc\/quorate\/before)/.test(file)) return [];
              const found = fs.statSync(path.join(root, name, file));
              return found.isFile()
                ? [[`${name} /${file}`, `${found.mode} ${read(name, file)}`]]
                : [];
            }),
        ),
      ),
  };
}
