import { simulatedPidOf, processNamedIn, processOfPid, type SimulatedHost } from './host-state.ts';
import type { Program, ProgramResult } from './program.ts';
import { fakeNetworkClients } from './fake-network-clients.ts';

const done: ProgramResult = { status: 0 };

function exitStatusOf(works: boolean | undefined, failure = 1): ProgramResult | undefined {
  return works === undefined ? undefined : { status: works ? 0 : failure };
}

/**
 * Programs that always succeed in the simulation, because their result does not depend on the
 * host's health.
 */
const harmless =
  'sleep logger mail mailx sendmail wall sync arping sysctl iptables ip6tables nft conntrack'.split(
    ' ',
  );

/**
 * Stand-ins for the programs that checks and notify scripts call on a host with a load balancer.
 * @param script its text, because some programs see the script itself: `ps | grep NAME`
 */
export function fakeProgramsFor(
  host: SimulatedHost,
  script: string,
): Readonly<Record<string, Program>> {
  const findProcess: Program = (args) => {
    const text = args.join(' ');
    const isRunning = host.isRunning(text);
    if (isRunning !== true) return exitStatusOf(isRunning);
    const id = simulatedPidOf(processNamedIn(text) ?? 'balancer');
    return { status: 0, output: args.includes('-c') ? '1\n' : `${id}\n` };
  };
  const killByName: Program = (args) => {
    if (args.includes('-0')) return exitStatusOf(host.isRunning(args.join(' ')));
    host.stop(args.join(' '));
    return done;
  };
  const kill: Program = ([first = '', ...rest]) => {
    const ids = first.startsWith('-') ? rest : [first, ...rest];
    const [id = ''] = ids.filter((each) => /^\d+$/.test(each));
    if (id === '') return { status: 1 };
    if (first === '-0') return exitStatusOf(host.isPidRunning(id));
    host.stop(
      {
        balancer: host.host.software ?? 'haproxy',
        apiServer: 'kube-apiserver',
        keepalived: 'keepalived',
      }[processOfPid(id) ?? 'apiServer'],
    );
    return done;
  };
  const fakeSystemctl: Program = (args) => {
    const text = args.join(' ');
    if (/\b(?:stop|kill|mask)\b|\bdisable\b.*--now|--now.*\bdisable\b/.test(text)) {
      host.stop(text);
      return done;
    }
    if (/\b(?:re)?start\b|--now/.test(text)) host.start(text);
    if (!/\b(?:is-active|status|is-failed|show)\b/.test(text)) return done;
    const isRunning = host.isRunning(text);
    if (isRunning === undefined || /\b(?:is-failed|show)\b/.test(text)) return undefined;
    return { status: isRunning ? 0 : 3, output: isRunning ? 'active\n' : 'inactive\n' };
  };
  const fakeContainerCli: Program = (args) => {
    const text = args.join(' ');
    if (/\b(?:stop|kill|pause)\b|\brm\b.*-f/.test(text)) {
      host.stop(text);
      return done;
    }
    if (/\b(?:(?:re)?start|run|up|unpause)\b/.test(text)) host.start(text);
    const names = host.processes.map(([id, command]) => `${id} ${command}\n`).join('');
    if (/\bps\b/.test(args[0] ?? '')) return { status: 0, output: `CONTAINER ID\n${names}` };
    const isRunning = /\binspect\b/.test(text) ? host.isRunning(text) : undefined;
    return isRunning === undefined ? undefined : { status: 0, output: `${isRunning}\n` };
  };
  const listProcesses: Program = (args) => {
    if (args.includes('-C')) return findProcess(args.filter((each) => each !== '-c'));
    // Lists the script's own `grep` commands as processes, because a real `ps | grep NAME` usually
    // finds itself.
    const searches = [...script.matchAll(/\|\s*(?:e|f)?grep\s+([^|;&)`\n]+)/g)];
    const lines = [
      ...host.processes.map(([id, command]) => `root ${id} ${command}`),
      ...searches.map(([, words = '']) => `root 999 grep ${words.replace(/["']/g, '').trim()}`),
    ];
    return { status: 0, output: `USER PID COMMAND\n${lines.join('\n')}\n` };
  };
  const listSockets: Program = (args) => {
    const mentioned = portsIn(script);
    const [, only] = /(?:sport\s*=+\s*|-i\s*(?:tcp)?):(\d+)/i.exec(args.join(' ')) ?? [];
    const ports = host
      .listeningPorts(mentioned)
      .filter((port) => only === undefined || port === Number(only));
    const software = host.host.software ?? 'haproxy nginx';
    const lines = ports.map((port) => `tcp LISTEN 0 128 0.0.0.0:${port} 0.0.0.0:* ${software}\n`);
    return { status: 0, output: `State Local Peer Process\n${lines.join('')}` };
  };
  const listAddresses: Program = () => {
    const { addresses: own, vip } = host.host;
    const held = host.state.vipElsewhere ? own : [...own, vip];
    const lines = held.map((each) => `    inet${each.includes(':') ? '6' : ''} ${each}/32 eth0\n`);
    return { status: 0, output: `2: eth0: <UP>\n${lines.join('')}` };
  };
  const fakeProxyBinary =
    (name: string): Program =>
    (args) => {
      // `nginx -s quit` stops the server. A call without a signal, test or version flag starts it.
      const text = args.join(' ');
      if (/(?:^| )-s (?:quit|stop)\b/.test(text)) host.stop(name);
      else if (!/(?:^| )-(?:s|t|T|v|V|h|vv)\b/.test(text)) host.start(name);
      return done;
    };
  return {
    ...Object.fromEntries(harmless.map((name) => [name, () => done])),
    ...fakeNetworkClients(host),
    pidof: findProcess,
    pgrep: findProcess,
    killall: killByName,
    pkill: killByName,
    kill,
    ps: listProcesses,
    systemctl: fakeSystemctl,
    service: fakeSystemctl,
    'rc-service': fakeSystemctl,
    docker: fakeContainerCli,
    podman: fakeContainerCli,
    nerdctl: fakeContainerCli,
    crictl: fakeContainerCli,
    ss: listSockets,
    netstat: listSockets,
    lsof: (args) => {
      const found = listSockets(args);
      return { ...found, status: (found?.output ?? '').includes('LISTEN') ? 0 : 1 };
    },
    ip: listAddresses,
    ifconfig: listAddresses,
    nginx: fakeProxyBinary('nginx'),
    haproxy: fakeProxyBinary('haproxy'),
  };
}

/** Numbers in a check that can be ports. */
export function portsIn(script: string): readonly number[] {
  return [...new Set([...script.matchAll(/\b\d{4,5}\b/g)].map(([port]) => Number(port)))];
}
