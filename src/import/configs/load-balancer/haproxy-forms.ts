import type { FileNotes } from '../text/notes.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import {
  backendRules,
  bindsOf,
  lastValueAfter,
  sectionLinesWithDefaults,
  serversOf,
  valueAfter,
  type HaproxyPart,
} from './haproxy-syntax.ts';
import { Forms, markUnknownLine, type Contradiction } from './known-forms.ts';
import { parseSeconds } from './seconds.ts';

const log = String.raw`log (PATH|stdout|stderr|(IP|localhost)(:PORT)?)( len COUNT)?( format (raw|short|rfc3164|rfc5424))? (local[0-7]|daemon|user)( (emerg|alert|crit|err|warning|notice|info|debug)){0,2}`;
// HAProxy does not start if the folder of a socket is missing.
const runtimeFile = String.raw`(/(var/)?run(/haproxy)?|/var/lib/haproxy|/tmp)/(?!haproxy( |$))\w[\w.-]{0,60}`;
const redirect = String.raw`redirect scheme https( code 30[12378])?( (if !|unless )\{ ssl_fc \})?`;
const ofProxies = String.raw`${log}
  log global
  no (log|option (dontlognull|log-health-checks|redispatch))
  mode (tcp|http)
  (maxconn|retries) NUMBER
  errorfile (?<code>400|403|408|50[0234]) /etc/haproxy/errors/\k<code>\.http
  timeout (connect|check|queue|tunnel|http-request|http-keep-alive|(client|server)(-fin)?) (0|TIME)
  option (tcplog|httplog|dontlognull|dontlog-normal|log-health-checks|(cli|srv)?tcpka)
  option (redispatch( NUMBER)?|forwardfor( except IP(/[12]?\d)?)?|http-server-close|http-keep-alive)
  monitor-uri PATH
  stats (enable|hide-version|show-legends|show-node|uri PATH|auth \S+:\S*|refresh TIME|realm .+)`;
const ofSections = String.raw`${ofProxies}
  description .+
  tcp-request inspect-delay TIME
  stats admin if (TRUE|LOCALHOST)
  http-request use-service prometheus-exporter( if \{ path PATH \})?
  http-request ${redirect}
  ${redirect}`;
const ofFrontends = String.raw`bind ((\*|IP|DNS)?:PORT,)*(\*|IP|DNS)?:PORT( (transparent|v4v6|v6only))*
  (default_backend|use_backend) NAME
  monitor fail if \{ nbsrv\(NAME\) (lt|eq) \d \}`;
const ofBackends = String.raw`balance( (roundrobin|static-rr|leastconn|source|random))?
  option (allbackups|ssl-hello-chk|tcp-check|httpchk( ((GET|HEAD|OPTIONS) )?PATH( HTTP/1\.[01])?)?)
  http-check connect ssl
  http-check send( meth GET)?( uri PATH)?( ver HTTP/1\.[01])?( hdr (Host (IP|DNS)(:PORT)?|Authorization WORD( WORD)?))*(?<!send)
  http-check expect (! )?(status [1-5]\d\d([,-][1-5]\d\d)*|(rstatus|r?string) [\w|^$]+)
  default-server`;
const server = 'server NAME (IPV4|(IP|DNS):PORT)';

const sectionForms = new Map(
  Object.entries({
    global: String.raw`${log}
      (daemon|master-worker)
      user (haproxy|root|nobody)
      group (haproxy|root)
      chroot /var/(lib/haproxy|empty)/?
      pidfile ${runtimeFile}
      (ca-base|crt-base) PATH
      log-tag NAME
      (uid|gid|ulimit-n|maxconn) COUNT
      (nbthread|spread-checks) [1-4]?[1-9]
      hard-stop-after TIME
      stats timeout TIME
      stats socket ${runtimeFile}( (mode [0-7]{3}|level (user|operator|admin)|(user|group) (haproxy|root)|expose-fd listeners))*
      tune\.ssl\.default-dh-param (1024|2048|4096)
      ssl-server-verify none
      ssl-default-(bind|server)-ciphers (PROFILE=SYSTEM|([\w+-]+:)*(E?ECDH\+AESGCM|ECDHE-RSA-AES(128-GCM-SHA256|256-GCM-SHA384))(:([\w+-]+|!(aNULL|eNULL|MD5|DSS|RC4|3DES)))*)
      ssl-default-(bind|server)-ciphersuites (TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)(:(?=T)|$))+
      ssl-default-(bind|server)-options( (ssl-min-ver TLSv1\.[0-3]|no-(sslv3|tlsv1[01]|tls-tickets)))+`,
    defaults: `${ofProxies}\n${ofBackends}\ndefault_backend NAME`,
    frontend: `${ofSections}\n${ofFrontends}`,
    backend: `${ofSections}\n${ofBackends}\n${server}`,
    listen: `${ofSections}\n${ofFrontends}\n${ofBackends}\n${server}`,
    resolvers: `nameserver NAME IP:PORT
      parse-resolv-conf
      resolve_retries COUNT
      accepted_payload_size (512|4096|8192)
      timeout (resolve|retry) TIME
      hold (nx|obsolete|other|refused|timeout|valid) TIME`,
  }).map(([kind, table]) => [kind, new Forms(table)]),
);

const serverOptions = new Forms(`(check|check-ssl|ssl|backup|disabled|send-proxy|send-proxy-v2)
  verify (none|required)
  (ca-file|crt) PATH
  verifyhost kubernetes([.]default([.]svc)?)?
  (check-sni|resolvers) NAME
  track NAME/NAME
  init-addr (last,)?libc(,none)?
  (inter|fastinter|downinter|slowstart) TIME
  rise FEW
  fall COUNT
  (maxconn|maxqueue) NUMBER
  weight (0|BYTE|256)
  port PORT
  on-marked-down shutdown-sessions
  on-marked-up shutdown-backup-sessions`);

/**
 * Marks the lines that have no known form, and those that HAProxy refuses because of other lines.
 * That covers the whole file, because a line of any section can keep HAProxy from starting.
 */
export function markDoubtfulHaproxyLines(parts: readonly HaproxyPart[], notes: FileNotes): void {
  for (const [at, { kind, line: start, isPlain, lines }] of parts.entries()) {
    const forms = sectionForms.get(kind);
    if (forms === undefined || !isPlain) {
      markUnknownLine(start, [kind], notes);
      continue;
    }
    // Without `timeout check`, `inter` is also the time limit of the whole health check.
    const inter = lastValueAfter(sectionLinesWithDefaults(parts, at), 'timeout', 'check')
      ? 0.1
      : 0.5;
    for (const { line, words } of lines) {
      const keywords = unknownKeywordsIn(words, forms);
      if (keywords) markUnknownLine(line, keywords, notes);
      for (const about of shortTimesIn(words, inter)) notes.leaveOut(line, 'short-time', about);
      if (words[0] === 'master-worker') notes.leaveOut(line, 'removed-keyword', words[0]);
    }
    for (const [line, mark, about] of contradictionsOf(parts, at))
      if (!hasPlaceholder(about ?? '')) notes.leaveOut(line, mark, about);
  }
}

/** The keywords that name the unknown part of a line. Undefined if all of it is known. */
function unknownKeywordsIn(words: readonly string[], forms: Forms): readonly string[] | undefined {
  const [keyword = ''] = words;
  let at = keyword === 'server' ? 3 : keyword === 'default-server' ? 1 : words.length;
  if (!forms.has(words.slice(0, at)))
    return words.slice(0, /^(?:option|timeout|stats|(?:http|tcp)-\w+)$/.test(keyword) ? 2 : 1);
  while (at < words.length) {
    // HAProxy uses the last of two values, and `valueAfter` the first.
    if (words.includes(words[at]!, at + 2)) return [keyword, words[at]!];
    const length = [1, 2].find((each) => serverOptions.has(words.slice(at, at + each)));
    if (length === undefined) return [keyword, words[at]!];
    at += length;
  }
  return undefined;
}

/**
 * The keywords of the times in a line that a working API server can exceed.
 * @param inter the shortest `inter` in seconds
 */
function shortTimesIn(words: readonly string[], inter: number): string[] {
  return words.flatMap((word, at) => {
    const isTimeout =
      words[0] === 'timeout' &&
      /^(?:connect|check|queue|tunnel|client|server|http-request)$/.test(word);
    const least = isTimeout
      ? 1
      : word === 'inter'
        ? inter
        : /^(?:fast|down)inter$/.test(word)
          ? 0.1
          : 0;
    const seconds = parseSeconds(words[at + 1], 'ms');
    return seconds && seconds < least ? (isTimeout ? `timeout ${word}` : word) : [];
  });
}

const isBackend = ({ kind }: HaproxyPart): boolean => kind === 'backend' || kind === 'listen';
const isFrontend = ({ kind }: HaproxyPart): boolean => kind === 'frontend' || kind === 'listen';

/** The lines of section `at` that repeat a name, or that need something which the file lacks. */
function* contradictionsOf(parts: readonly HaproxyPart[], at: number): Generator<Contradiction> {
  const part = parts[at]!;
  const backendAt = (name?: string): number =>
    parts.findIndex((each) => isBackend(each) && each.name === name);
  const isHttp = (place: number): boolean =>
    lastValueAfter(sectionLinesWithDefaults(parts, place), 'mode') === 'http';
  const namesakes = parts.slice(0, at).filter(({ name }) => name === part.name);
  const isResolvers = ({ kind }: HaproxyPart): boolean => kind === 'resolvers';
  if ([isFrontend, isBackend, isResolvers].some((is) => is(part) && namesakes.some(is)))
    yield [part.line, 'repeated-line', `${part.kind} ${part.name}`];
  else if (
    part.kind === 'backend' &&
    parts.some((each) => isFrontend(each) && each.name === part.name)
  )
    yield [part.line, 'shared-name', `backend ${part.name}`];
  // HAProxy binds a port twice without an error, and each section then gets a part of the clients.
  const earlier = isFrontend(part) ? parts.slice(0, at).flatMap(bindsOf) : [];
  for (const { host, port, line } of bindsOf(part))
    if (
      port &&
      earlier.some((each) => each.port === port && (each.host === host || !each.host || !host))
    )
      yield [line, 'conflict', `bind :${port}`];
  const steps = part.lines.filter(({ words }) => words[0] === 'http-check');
  if (!/^(?:connect)?(?:send)?(?:expect)*$/.test(steps.map(({ words }) => words[1]).join('')))
    yield [steps[0]!.line, 'unjudged', 'http-check'];
  const lines = sectionLinesWithDefaults(parts, at);
  for (const { line, words } of isFrontend(part) ? backendRules(lines) : []) {
    const target = backendAt(words[1]);
    if (target < 0 || target === at) yield [line, 'undefined-name', words.slice(0, 2).join(' ')];
    else if (isHttp(at) && !isHttp(target)) yield [line, 'rejected', 'mode http'];
  }
  for (const { line, words } of part.lines) {
    const counted = /^nbsrv\((.+)\)$/.exec(words[4] ?? '')?.[1];
    if (counted !== undefined && backendAt(counted) < 0)
      yield [line, 'undefined-name', `nbsrv(${counted})`];
  }
  if (!isBackend(part)) return;
  const globals = parts.flatMap((each) => (each.kind === 'global' ? each.lines : []));
  const checksTls = lines.some(({ words }) => words.join(' ') === 'http-check connect ssl');
  const seen = new Set<string>();
  for (const { line, words: all } of serversOf(parts, at)) {
    const [, name = '', , ...words] = all;
    if (seen.has(name)) yield [line, 'repeated-line', `server ${name}`];
    seen.add(name);
    const verify = valueAfter(words, 'verify') ?? lastValueAfter(globals, 'ssl-server-verify');
    const hasTls = checksTls || words.includes('ssl') || words.includes('check-ssl');
    if (hasTls && verify !== 'none' && !words.includes('ca-file')) yield [line, 'unverified-tls'];
    const resolvers = valueAfter(words, 'resolvers');
    if (resolvers && !parts.some((each) => each.kind === 'resolvers' && each.name === resolvers))
      yield [line, 'undefined-name', `resolvers ${resolvers}`];
    const [backend, tracked] = valueAfter(words, 'track')?.split('/') ?? [];
    const isTrackable = (): boolean =>
      !words.includes('check') &&
      serversOf(parts, backendAt(backend)).some(
        (each) => each.words[1] === tracked && each.words.includes('check'),
      );
    if (backend !== undefined && !isTrackable())
      yield [line, 'rejected', `track ${backend}/${tracked}`];
  }
}
