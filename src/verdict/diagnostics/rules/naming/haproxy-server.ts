import { nameOfServer, duplicateBackendName } from '../../../conditions/load-balancers.ts';
import { identifierSlug, uniqueNames } from '../../../../format/slug.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports each master with the same backend server name as an earlier one, once for all load
 * balancers.
 */
export const rule = defineRule({
  ...duplicateBackendName,
  severity: 'error',
  title: 'Duplicate backend server name',
  says: {
    duplicate:
      'Masters “{name}” and “{first}” would both be named {server} in the backend of “{loadBalancer}”. HAProxy rejects duplicate server names.',
  },
  why: 'HAProxy rejects a backend that has two servers with the same name.',
  remedy: 'Give the masters names that differ in their letters or digits, not just in punctuation.',
  field: 'name',
  references: [
    'HAProxy configuration manual, section 5 (server): https://docs.haproxy.org/2.6/configuration.html',
    'Measured: HAProxy 2.6 ends with a fatal error',
  ],
  fix: ({ controlPlanes }, _, { targets: [target] }) => {
    const names = uniqueNames(
      controlPlanes.map(({ name }) => name),
      (name) => identifierSlug(name, nameOfServer),
    );
    const name = names[controlPlanes.findIndex(({ id }) => id === target.id)];
    return (
      name !== undefined && {
        safe: 'Rename the master to {name}',
        data: { name },
        patch: { name },
      }
    );
  },
});
