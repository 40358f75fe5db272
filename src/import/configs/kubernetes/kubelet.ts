import type { ConfigReader, StateFact } from '../facts.ts';
import { readAddressPort, toHostReference } from '../text/address-port.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { leftOutNote } from '../text/notes.ts';

/** Captures the host and port of `server` in a kubeconfig, without a user or password. */
export const kubeconfigServer = /\bserver"?: *["']?https?:\/\/(?:[^\s/@]*@)?([\w.:[\]-]+)/;

/** Reads only `server` of a kubelet's kubeconfig. Its name tells it from other kubeconfigs. */
export const kubeletReader: ConfigReader = {
  id: 'kubelet',
  name: 'kubelet',
  canRead: (text, file) =>
    /(?:^|[/\\])kubelet\.(?:conf|kubeconfig)$/.test(file) && kubeconfigServer.test(text),
  read: (text, file) => {
    const of = hostOfPath(file) ?? toHostReference('');
    const facts = text.split('\n').flatMap((line, at): StateFact[] => {
      const dials = readAddressPort(kubeconfigServer.exec(line.replace(/#.*/, ''))?.[1] ?? '').host;
      return dials ? [{ kind: 'state', at: { file, line: at + 1 }, of, dials }] : [];
    });
    // Of several servers, the context chooses one, and `collect.sh` does not copy the context.
    return new Set(facts.map(({ dials }) => dials)).size === 1
      ? { ok: true, facts, notes: [] }
      : { ok: true, facts: [], notes: [leftOutNote({ file, line: 1 }, 'value', 'server')] };
  },
};
