import { localizedTexts } from '../../../design/model/message.ts';
import type { HostReference, ProxyAnswers, ProxyFact } from '../facts.ts';
import { readPort } from '../kubernetes/kubernetes-values.ts';
import { toHostReference } from '../text/address-port.ts';
import type { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import { looksLikeApiBackend, requestsHealthPath } from './api-server.ts';
import {
  findStatements,
  lastStatement,
  statementNumber,
  statementValue,
  type Statement,
} from './statements.ts';

const texts = localizedTexts({
  algorithm: 'keepalived does not support lb_algo “{name}” and ignores it.',
  lvs: 'keepalived itself balances the connections here (LVS). Quorate did not find the routes and ARP settings that LVS needs on the masters.',
});

/** The valid values of `lb_algo`: the IPVS schedulers of the Linux kernel. */
const schedulers = /^(?:w?rr|w?lc|lblcr?|[ds]h|sed|nq|fo|ovf|mh|twos)$/;

/** The first `virtual_server` of a keepalived.conf that forwards to API servers. */
export function findApiVirtualServer(root: readonly Statement[]): Statement | undefined {
  return findStatements(root, 'virtual_server').find(({ block }) =>
    looksLikeApiBackend(
      findStatements(block, 'real_server').map(({ words }) => readPort(words[2])),
      [],
    ),
  );
}

/** Reads the `virtual_server` for the API as an LVS load balancer. */
export function readLvsVirtualServer(
  root: readonly Statement[],
  machine: HostReference,
  notes: FileNotes,
  file: string,
): ProxyFact[] {
  const server = findApiVirtualServer(root);
  if (server === undefined) return [];
  const { block, words, line } = server;
  notes.add(line, texts.lvs);
  const algorithm = lastStatement(block, 'lb_algo') ?? lastStatement(block, 'lvs_sched');
  const name = algorithm?.words[1] ?? '';
  if (algorithm !== undefined && !schedulers.test(name) && !hasPlaceholder(name)) {
    notes.add(algorithm.line, texts.algorithm, { name });
  }
  const real = findStatements(block, 'real_server');
  const method = statementValue(block, 'lb_kind') ?? statementValue(block, 'lvs_method') ?? 'NAT';
  const checks = real.map((each) => each.block?.find(isLvsHealthCheck));
  const [check] = checks;
  const unchecked = real.filter((_, at) => checks[at] === undefined);
  const path = statementValue(lastStatement(check?.block, 'url')?.block, 'path') ?? '';
  const retries = statementNumber(check?.block, 'retry') ?? statementNumber(block, 'retry') ?? 1;
  const settings: ProxyAnswers = {
    software: 'lvs',
    port: readPort(words[2]),
    mode: 'tcp',
    healthCheck: check?.words[0] === 'SSL_GET' && requestsHealthPath(path) ? 'readyz' : 'tcp',
    checkInterval: statementNumber(block, 'delay_loop') ?? 60,
    checkFall: retries + 1,
    faults: unchecked.slice(0, 1).map((first) => {
      const about = unchecked.map((each) => each.words[1]).join(', ');
      return notes.createFault('masters-unchecked', first.line, about);
    }),
  };
  const backends = real.map((each) => ({
    at: { file, line: each.line },
    machine: toHostReference(each.words[1] ?? ''),
    port: readPort(each.words[2]),
    standby: false,
  }));
  const nat = method === 'NAT' && { usesNat: true as const };
  return [{ kind: 'proxy', at: { file, line }, machine, boundTo: [], settings, backends, ...nat }];
}

function isLvsHealthCheck({ words: [keyword = ''] }: Statement): boolean {
  return /_(?:GET|CHECK)$/.test(keyword);
}
