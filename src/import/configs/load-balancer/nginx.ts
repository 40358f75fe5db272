import { localizedTexts, message } from '../../../design/model/message.ts';
import { nginxClientCapacity } from '../../../design/model/load-balancing/nginx-connections.ts';
import { toHostReference, readAddressPort } from '../text/address-port.ts';
import { looksLikeApiBackend } from './api-server.ts';
import type { AddressPort, ConfigReader, ProxyFact, ProxyAnswers } from '../facts.ts';
import { hostOfPath } from '../text/host-of-path.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { FileNotes } from '../text/notes.ts';
import { markDoubtfulNginxStatements } from './nginx-forms.ts';
import { parseNginx } from './nginx-syntax.ts';
import { parseSeconds } from './seconds.ts';
import {
  findStatements,
  lastStatement,
  statementNumber,
  statementValue,
  type Statement,
} from './statements.ts';
import { isExpandedByShell, extractConfigHeredocs } from '../text/shell-text.ts';
import { unrenderedTemplateError } from '../text/template.ts';

const texts = localizedTexts({
  nothing: 'This NGINX config has no kube-apiserver backend, so it is not part of a control plane.',
  elsewhere:
    'This file has no kube-apiserver backend, but it includes {files}. Import those files too.',
  more: 'this server block also forwards to kube-apiservers. The design shows only the first such block in the file.',
  morePorts: 'the same server block also listens on port {ports}, which the design does not show.',
  methods: 'upstream “{name}” sets {methods}. Only the last one applies.',
  emptied:
    'the shell expands {variable} to an empty string when it writes this file. Quote the heredoc delimiter after <<.',
  down: 'server {name} is marked as down and was skipped.',
});

/** A `server` block of NGINX with its backends. */
interface Proxy {
  readonly server: Statement;
  readonly name: string;
  readonly isHttp: boolean;
  readonly upstream: Statement | undefined;
  readonly backends: readonly Statement[];
}

/**
 * `nginx.conf`, or a part of one. Only the first server that forwards to kube-apiservers counts.
 */
export const nginxReader: ConfigReader = {
  id: 'nginx',
  name: 'NGINX',
  canRead: (text) =>
    /^[ \t]*(?:stream|upstream[ \t]+\S+|server|http)[ \t\n]*\{/m.test(text) &&
    /^(?:(?!#).)*\b(?:proxy_pass|listen|server)[ \t]+\S.*;/m.test(text),
  read: (given, file) => {
    const text = extractConfigHeredocs(given, (body) => nginxReader.canRead(body, file));
    const template = unrenderedTemplateError(text);
    if (template !== undefined) return template;
    const root = parseNginx(text);
    const [proxy, ...others] = proxiesIn(root, [], false).filter(({ name, backends }) =>
      looksLikeApiBackend(
        backends.map((each) => addressOf(each).port),
        [name],
      ),
    );
    if (proxy === undefined) {
      const files = includedConfigFiles(root);
      const said = files.length === 0 ? texts.nothing : texts.elsewhere;
      return { ok: false, message: message(said, { files }) };
    }
    const notes = new FileNotes(file);
    for (const { server } of others)
      notes.add(server.line, texts.more, {}, ['unjudged', 'server { … }']);
    markDoubtfulNginxStatements(root, notes);
    reportDuplicateLbMethods(proxy, notes);
    const key = lastStatement(proxy.upstream?.block, 'hash');
    if (key?.words[1]?.startsWith('$') === true && isExpandedByShell(given, key.line)) {
      notes.add(key.line, texts.emptied, { variable: key.words[1] });
    }
    return {
      ok: true,
      facts: [nginxFactOf(proxy, root, file, notes, text.includes('Quorate'))],
      notes: notes.all,
    };
  },
};

/** @param upstreams upstreams of the enclosing blocks */
function proxiesIn(
  block: readonly Statement[],
  upstreams: readonly Statement[],
  isHttp: boolean,
): Proxy[] {
  const known = [...upstreams, ...findStatements(block, 'upstream')];
  return block.flatMap((statement) => {
    const { words, block: inner } = statement;
    if (inner === undefined || words[0] === 'upstream') return [];
    if (words[0] !== 'server') return proxiesIn(inner, known, isHttp || words[0] === 'http');
    // In `http`, `proxy_pass` is inside a location.
    const pass = [
      ...inner,
      ...findStatements(inner, 'location').flatMap((each) => each.block ?? []),
    ].find((each) => each.words[0] === 'proxy_pass');
    const to = (pass?.words[1] ?? '').replace(/^https?:\/\//, '').replace(/\/.*/, '');
    if (pass === undefined) return [];
    const upstream = known.find((each) => each.words[1] === to);
    const single: Statement = { words: ['server', to], line: pass.line };
    const backends = upstream === undefined ? [single] : findStatements(upstream.block, 'server');
    return [{ server: statement, name: to, isHttp, upstream, backends }];
  });
}

/** Returns included files that may have the missing configuration, but no modules or MIME types. */
function includedConfigFiles(block: readonly Statement[]): string[] {
  return block.flatMap(({ words: [keyword, file = ''], block: inner = [] }) =>
    keyword === 'include' && !/module|mime\.types|params/.test(file)
      ? [file]
      : includedConfigFiles(inner),
  );
}

function reportDuplicateLbMethods({ upstream }: Proxy, notes: FileNotes): void {
  const methods = (upstream?.block ?? []).flatMap(({ words: [word = ''] }) =>
    /^(?:least_conn|hash|ip_hash|random|least_time)$/.test(word) ? [word] : [],
  );
  if (upstream === undefined || methods.length < 2) return;
  notes.add(upstream.line, texts.methods, { name: upstream.words[1] ?? '', methods });
}

function addressOf({ words }: Statement): AddressPort {
  return readAddressPort(words[1] ?? '');
}

function openPortsIn(block: readonly Statement[]): number[] {
  return block.flatMap(({ words: [keyword, text = ''], block: inner = [] }) => {
    const port = /^\d+$/.test(text) ? Number(text) : readAddressPort(text).port;
    return keyword === 'listen' && port !== undefined ? [port] : openPortsIn(inner);
  });
}

function nginxFactOf(
  { server, isHttp, backends }: Proxy,
  root: readonly Statement[],
  file: string,
  notes: FileNotes,
  isExported: boolean,
): ProxyFact {
  // Converts NGINX's connection limit to a number of clients, which need two connections each.
  // Quorate's own files keep a reserve. For other files, only the listening socket is subtracted.
  const clientsOf = isExported
    ? nginxClientCapacity
    : (all: number) => Math.max(1, Math.floor((all - 1) / 2));
  const listens = findStatements(server.block, 'listen').map(({ words: [, text = ''] }) =>
    // A bare number or placeholder is a port.
    readAddressPort(/^(?:\d+|<[^<>]*>)$/.test(text) ? `:${text}` : text),
  );
  const port = listens[0]?.port;
  const ports = new Set(listens.flatMap((each) => each.port ?? []));
  if (port !== undefined) ports.delete(port);
  if (ports.size > 0) notes.add(server.line, texts.morePorts, { ports: [...ports].map(String) });
  const used = backends.filter((each) => {
    const isDown = each.words.includes('down');
    if (isDown) notes.add(each.line, texts.down, { name: each.words[1] ?? '' });
    return !isDown;
  });
  const stream = root.find(({ words }) => words[0] === 'stream')?.block;
  const timeout =
    statementValue(server.block, 'proxy_timeout') ?? statementValue(stream, 'proxy_timeout');
  const events = root.find(({ words }) => words[0] === 'events')?.block;
  const connections = statementNumber(events, 'worker_connections');
  const fileLimit = statementNumber(root, 'worker_rlimit_nofile');
  const machine = hostOfPath(file);
  return {
    kind: 'proxy',
    at: { file, line: server.line },
    ...(machine === undefined ? {} : { machine }),
    ...(ports.size > 0 ? { otherPorts: [...ports] } : {}),
    ...omitUndefined({
      connectTimeout: parseSeconds(
        statementValue(server.block, 'proxy_connect_timeout') ??
          statementValue(stream, 'proxy_connect_timeout'),
        's',
      ),
    }),
    openPorts: openPortsIn(root),
    boundTo: listens.every(({ host }) => host !== '') ? listens.map(({ host }) => host) : [],
    settings: {
      software: 'nginx',
      port,
      mode: isHttp ? 'http' : 'tcp',
      ...((statementValue(server.block, 'proxy_protocol') ??
        statementValue(stream, 'proxy_protocol')) === 'on' && {
        faults: [notes.createFault('proxy-protocol', server.line, 'proxy_protocol on')],
      }),
      // NGINX has no active health checks. It only notices failed connections.
      healthCheck: 'tcp',
      // NGINX's defaults: ten minutes, or one minute in `http`.
      ...omitUndefined({ idleTimeout: parseSeconds(timeout ?? (isHttp ? '60s' : '10m'), 's') }),
      ...(connections === undefined
        ? {}
        : {
            maxConnections: clientsOf(
              connections * (statementNumber(root, 'worker_processes') ?? 1),
            ),
          }),
      ...(fileLimit === undefined ? {} : { fileLimit }),
    } satisfies ProxyAnswers,
    backends: used.map((each) => {
      const { host, port: at } = addressOf(each);
      return {
        at: { file, line: each.line },
        machine: toHostReference(host),
        port: at,
        standby: each.words.includes('backup'),
      };
    }),
  };
}
