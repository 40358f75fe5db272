import { cloudProviders, providers, type Cloud } from '../model/network/providers.ts';

const balancerWord = /^(?:loadbalanc(?:er|ing)|[cegins]?lb|负载均衡器?){1,2}$/;
const adjectives = /cloud|internal|external|private|public|network|standard|api|内网| /g;

/**
 * The cloud in a role such as `Azure load balancer`: a cloud's name, a word for a load balancer, and
 * adjectives. Any other word rules the cloud out, because `master behind AWS NLB` is a host.
 * Brackets do not count, because `load balancer (Azure)` can be a host that runs there.
 */
export function cloudOfBalancer(role: string): Cloud | undefined {
  const words = role
    .toLowerCase()
    .replace(/\([^()]*\)/g, ' ')
    .match(/[a-z]+|[^\P{L}a-z]+/gu);
  const text = ` ${words?.join(' ') ?? ''} `;
  return cloudProviders.find((cloud) => {
    const names = providers[cloud].signs?.words;
    return names?.test(text) && balancerWord.test(text.replace(names, '').replace(adjectives, ''));
  });
}
