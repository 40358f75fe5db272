// @vitest-environment jsdom
import type { ReactElement } from 'react';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Endpoint } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { showInWorkspace } from '../../app/testing/show-in-workspace.tsx';
import { click } from '../../ui/testing/mount.ts';
import { useElementsSubject } from './subject.ts';

function TypeButton({ vip, port }: { vip: Endpoint; port: number }): ReactElement {
  const { write } = useElementsSubject('endpoints', [vip]);
  return (
    <button type="button" onClick={() => write('port', port)}>
      Type
    </button>
  );
}

it('gives the load balancers the port of their VIP in one step', () => {
  const port = 8443;
  const design = topology().loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const page = showInWorkspace(design, () => <TypeButton vip={design.endpoints[0]!} port={port} />);
  click(page.get('button'));
  expect(indexTopology(page.now()).loadBalancers).toMatchObject([{ port }, { port }]);
  expect(page.document.getState().history.past).toHaveLength(1);
});
