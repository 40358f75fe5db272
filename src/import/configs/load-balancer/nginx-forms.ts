import type { FileNotes } from '../text/notes.ts';
import { Forms, markUnknownStatements, type Contradiction } from './known-forms.ts';
import { findStatements, type Statement } from './statements.ts';

const time = String.raw`(\d{1,9}(ms|[smhdw]))*\d{1,9}(ms|[smhdw])?`;
const log = '(PATH|(logs/)?NAME|syslog:WORD)';
const errorLog = `error_log ${log}( (debug|info|notice|warn|error|crit))?`;
const logs = `${errorLog}
  access_log (off|${log} NAME)`;
const ofLayers = `${logs}
  log_format NAME .+
  include WORD
  upstream NAME
  server`;
const forwarding = `(proxy_connect_timeout|proxy_timeout|proxy_next_upstream_timeout) ${time}
  proxy_next_upstream on
  proxy_next_upstream_tries (0|[2-9])
  (proxy_socket_keepalive|proxy_protocol|tcp_nodelay) (on|off)`;
const listen = String.raw`listen ((\*|IP|DNS):)?PORT( (reuseport|backlog=COUNT|ipv6only=on|so_keepalive=(on|\d+[sm]?:\d+[sm]?:\d+)))*`;
const upstream = String.raw`server (IP|DNS):PORT( (backup|down|weight=COUNT|max_(fails|conns)=NUMBER|fail_timeout=${time}))*
  (least_conn|random)
  hash \$(binary_)?remote_addr( consistent)?
  zone NAME ((64|128|256|512)k|[1-9]\d?m)`;
const ofSites = `${logs}
  access_log PATH
  (root|index|error_page|try_files) .+
  return NUMBER( .+)?`;

const tables = {
  '': String.raw`(events|stream|http)
    ${errorLog}
    user NAME( NAME)?
    (include|load_module|pid) WORD
    daemon (on|off)
    worker_processes (auto|COUNT)
    worker_cpu_affinity auto
    worker_rlimit_nofile COUNT
    worker_shutdown_timeout ${time}`,
  '/events': `worker_connections [1-9]\\d{1,6}
    multi_accept (on|off)
    use epoll`,
  '/stream': `${ofLayers}\n${forwarding}`,
  '/stream/upstream': upstream,
  '/stream/server': `${listen}\n${logs}\n${forwarding}\nproxy_pass (NAME|IP:PORT)`,
  '/http': String.raw`${ofLayers}
    (sendfile|tcp_nopush|tcp_nodelay|gzip|server_tokens|ssl_prefer_server_ciphers|aio) (on|off)
    (keepalive_requests|types_hash_max_size) COUNT
    access_log PATH
    keepalive_timeout ${time}
    default_type [\w/-]+
    ssl_protocols( TLSv1(\.[123])?)+`,
  '/http/upstream': upstream,
  '/http/server': `${listen}( default_server)?
    ${ofSites}
    server_name .+
    include WORD
    location (= )?PATH`,
  '/http/server/location': `${ofSites}\nstub_status( on)?`,
};
const blocks = new Map(Object.entries(tables).map(([path, table]) => [path, new Forms(table)]));

const repeatable =
  /^(?:server|include|load_module|(?:access|error)_log|error_page|least_conn|hash|random)$/;

/**
 * Marks the statements that have no known form, and those that NGINX refuses because of others.
 * A file that begins with `upstream` or `server` is read as an included part of `stream`.
 */
export function markDoubtfulNginxStatements(root: readonly Statement[], notes: FileNotes): void {
  const isPart = /^(?:upstream|server|log_format)$/.test(root[0]?.words[0] ?? '');
  markUnknownStatements(root, blocks, notes, isPart ? '/stream' : '');
  const [main] = findStatements(root, 'worker_processes');
  if (main && !findStatements(root, 'events')[0]) notes.leaveOut(main.line, 'rejected', 'events');
  for (const contradiction of contradictionsIn(root, root)) notes.leaveOut(...contradiction);
}

/** The statements that repeat another, or that need one which the file lacks. */
function* contradictionsIn(
  block: readonly Statement[],
  outer: readonly Statement[],
): Generator<Contradiction> {
  const seen = new Set<string>();
  const defines = (keyword: string, name: string, until = Infinity): boolean =>
    findStatements([...block, ...outer], keyword).some(
      ({ words, line }) => words[1] === name && line <= until,
    );
  for (const { words, line, block: inner } of block) {
    const [keyword = '', name = '', format = 'combined'] = words;
    const isNamed = /^(?:upstream|listen|log_format|location)$/.test(keyword);
    const key = isNamed ? `${keyword} ${name === '=' ? format : name}` : keyword;
    const isLacking =
      (keyword === 'proxy_pass' && /^[\w.-]+$/.test(name) && !defines('upstream', name)) ||
      (keyword === 'access_log' && format !== 'combined' && !defines('log_format', format, line));
    if (isLacking) yield [line, 'undefined-name', keyword];
    if (seen.has(key) && !repeatable.test(key)) yield [line, 'repeated-line', keyword];
    if (words.includes('backup') && (seen.has('hash') || seen.has('random')))
      yield [line, 'rejected', 'backup'];
    if (inner && lacksItsMainLine(keyword, inner)) yield [line, 'rejected', keyword];
    seen.add(key);
    if (inner) yield* contradictionsIn(inner, block);
  }
}

/** Whether an upstream has no active server, or a server of `stream` has no port. */
function lacksItsMainLine(keyword: string, block: readonly Statement[]): boolean {
  const has = (word: string): boolean =>
    findStatements(block, word).some(({ words }) => !words.includes('backup'));
  if (keyword === 'upstream') return !has('server');
  return keyword === 'server' && has('proxy_pass') && !has('listen');
}
