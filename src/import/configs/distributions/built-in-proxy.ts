import type { FileLine, ProxyFact, ProxyAnswers } from '../facts.ts';

/**
 * Returns a fact for an installer's built-in proxy on each node. Its software and port come from
 * `installers`.
 */
export function builtInProxyFact(at: FileLine): ProxyFact {
  const settings: ProxyAnswers = {
    software: undefined,
    port: undefined,
    mode: 'tcp',
    healthCheck: 'tcp',
  };
  return { kind: 'proxy', at, settings, boundTo: ['127.0.0.1'], backends: [] };
}
