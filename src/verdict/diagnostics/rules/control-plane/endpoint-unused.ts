import { unusedEndpoint } from '../../../conditions/api-endpoint.ts';
import { pointClientsTo } from '../../../../design/commands/layers/point-clients-to.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...unusedEndpoint,
  severity: 'info',
  title: 'Unused API endpoint',
  says: {
    other: 'The cluster does not use “{endpoint}”, because its API endpoint points to “{used}”.',
    single:
      'The cluster does not use “{endpoint}”, because its API endpoint points to “{used}”, which depends on a single host.',
  },
  why: 'The installer writes only one endpoint into every kubeconfig. If that endpoint fails, clients do not fail over to another one.',
  remedy: 'Point the API endpoint to the VIP or load balancer that clients should use.',
  references: [references.kubeadmHa],
  // Offer a fix only if the used endpoint depends on one host. Two redundant endpoints may be meant
  // for different clients.
  fix: ({ id, name }, _, { messageId }) =>
    messageId === 'single' && {
      suggestion: 'Point the API endpoint to “{name}”',
      data: { name },
      edit: (draft) => pointClientsTo(draft, id),
    },
});
