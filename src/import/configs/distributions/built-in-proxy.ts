import type { FileLine, ProxyFact, ProxyAnswers } from '../facts.ts';

/** Says that an installer's own proxy runs on each node. The table of installers has the rest. */
export function builtInProxyFact(at: FileLine): ProxyFact {
  const settings: ProxyAnswers = {
    software: undefined,
    port: undefined,
    mode: 'tcp',
    healthCheck: 'tcp',
  };
  return { kind: 'proxy', at, settings, boundTo: ['127.0.0.1'], backends: [] };
}
