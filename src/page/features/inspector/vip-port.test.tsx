// @vitest-environment jsdom
import type { ReactElement } from 'react';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Endpoint } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { showInWorkspace } from '../../app/testing/show-in-workspace.tsx';
import { click } from '../../ui/testing/mount.ts';
import { useElementsSubject } from './subject.ts';

function TypeButton(props: {
  vip: Endpoint;
  typed: readonly (number | undefined)[];
}): ReactElement {
  const { write } = useElementsSubject('endpoints', [props.vip]);
  const type = (): void => {
    for (const port of props.typed) write('port', port);
  };
  return (
    <button type="button" onClick={type}>
      Type
    </button>
  );
}

it.each([
  [[8, 84, 844, 8443], 8443],
  [[84, 8, undefined], 6443],
])('gives the load balancers the port of their VIP in one step: %j', (typed, port) => {
  const design = topology().loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const page = showInWorkspace(design, () => (
    <TypeButton vip={design.endpoints[0]!} typed={typed} />
  ));
  click(page.get('button'));
  expect(indexTopology(page.now()).loadBalancers).toMatchObject([{ port }, { port }]);
  expect(page.document.getState().history.past).toHaveLength(1);
});
