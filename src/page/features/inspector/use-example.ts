import type { Property } from '../../../design/model/properties.ts';
import { useDocument } from '../../platform/react/workspace.tsx';

const ipv4 = /^(\d+\.\d+\.\d+\.)\d+$/;

/** The example in an empty field. That of an address begins like the addresses of the design. */
export function useFieldExample(name: string, { example = '' }: Property): string {
  return useDocument(({ topology }) => {
    if (!name.startsWith('address') || !ipv4.test(example)) return example;
    const known = topology.hosts.find(({ addresses }) => ipv4.test(addresses[0] ?? ''));
    return known?.addresses[0]?.replace(ipv4, '$1…') ?? example;
  });
}
