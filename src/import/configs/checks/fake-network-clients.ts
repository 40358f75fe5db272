import type { SimulatedHost } from './host-state.ts';
import type { Program } from './program.ts';

/** Paths that kube-apiserver serves without authentication. */
const openPages = /^\/(?:healthz|livez|readyz|version)\b/;

interface Answer {
  /** The HTTP status. Undefined if there was no response. */
  readonly code: number | undefined;
  readonly isRefused: boolean;
}

/** Stand-ins for programs that connect to a port. */
export function fakeNetworkClients(host: SimulatedHost): Readonly<Record<string, Program>> {
  const simulateRequest = (url: string): Answer | undefined => {
    const [, scheme = 'http', bracketed, plain = '', port, page = '/'] =
      /^(?:(https?):\/\/)?(?:[^/@]*@)?(?:\[([^\]]+)\]|([^:/?#\s]+))(?::(\d+))?([/?#]\S*)?$/i.exec(
        url,
      ) ?? [];
    const name = bracketed ?? plain;
    if (name === '') return undefined;
    const isTls = scheme.toLowerCase() === 'https';
    // Load balancers exported by Quorate serve `/alive` and `/ready` over HTTP on separate ports.
    if (!isTls && /^\/(?:alive|ready)$/.test(page)) {
      const { balancer, masters } = host.state;
      const code = page === '/ready' && !masters ? 503 : 200;
      return { code: balancer ? code : undefined, isRefused: !balancer };
    }
    const connection = host.connect(name, port === undefined ? (isTls ? 443 : 80) : Number(port));
    if (connection !== 'answered') return { code: undefined, isRefused: connection === 'refused' };
    const code = host.host.needsLogin === true ? 401 : openPages.test(page) ? 200 : 403;
    return { code: isTls ? code : 400, isRefused: false };
  };
  return {
    curl: (args) => {
      const url = urlIn(args);
      const answer = url === undefined ? undefined : simulateRequest(url);
      if (answer === undefined) return undefined;
      const { code, isRefused } = answer;
      const hasFlag = (letter: string, word: string): boolean =>
        args.some((each) => each.startsWith(word) || new RegExp(`^-\\w*${letter}`).test(each));
      const format = flagValue(args, 'w', '--write-out') ?? '';
      const shown = format
        .replace(/%\{(?:http_code|response_code)\}/g, String(code ?? 0).padStart(3, '0'))
        .replaceAll('\\n', '\n');
      const head =
        hasFlag('I', '--head') || hasFlag('i', '--include') ? `HTTP/1.1 ${code} OK\n` : '';
      const isHidden = hasFlag('o', '--output') || code === undefined;
      const failure = code === undefined ? (isRefused ? 7 : 52) : code >= 400 ? 22 : 0;
      const isFailed = code === undefined || hasFlag('f', '--fail');
      return {
        status: isFailed ? failure : 0,
        output: `${isHidden ? '' : `${head}${code === 200 ? 'ok' : 'Forbidden'}`}${shown}`,
      };
    },
    wget: (args) => {
      const url = urlIn(args);
      const answer = url === undefined ? undefined : simulateRequest(url);
      if (answer === undefined) return undefined;
      const { code } = answer;
      return {
        status: code === undefined ? 4 : code >= 400 ? 8 : 0,
        output: code === 200 ? 'ok' : '',
      };
    },
    nc: (args) => simulateNetcat(host, args),
    ncat: (args) => simulateNetcat(host, args),
    netcat: (args) => simulateNetcat(host, args),
    telnet: (args) => simulateNetcat(host, args),
    openssl: (args) => {
      const [name = '', port = ''] = (flagValue(args, 'connect', '-connect') ?? '').split(
        /:(?=\d+$)/,
      );
      if (name === '' || port === '') return undefined;
      return { status: host.connect(name, Number(port)) === 'answered' ? 0 : 1 };
    },
  };
}

function simulateNetcat(host: SimulatedHost, args: readonly string[]) {
  // Host and port are the last two arguments, as in `nc -zw 2 localhost 8443`.
  const [name, port = ''] = args.filter((each) => !each.startsWith('-')).slice(-2);
  if (name === undefined || !/^\d+$/.test(port)) return undefined;
  return { status: host.connect(name, Number(port)) === 'refused' ? 1 : 0 };
}

/** The address that curl or wget requests. */
function urlIn(args: readonly string[]): string | undefined {
  return (
    args.find((each) => /^https?:\/\//i.test(each)) ??
    args.find((each) =>
      /^(?:localhost|\d+\.\d+\.\d+\.\d+|\[[\da-f:]+\])(?::\d+)?(?:\/|$)/i.test(each),
    )
  );
}

function flagValue(args: readonly string[], letter: string, word: string): string | undefined {
  const at = args.findIndex(
    (each) => each === word || new RegExp(`^-[a-zA-Z]*${letter}$`).test(each),
  );
  if (at >= 0) return args[at + 1];
  return args.find((each) => each.startsWith(`${word}=`))?.slice(word.length + 1);
}
