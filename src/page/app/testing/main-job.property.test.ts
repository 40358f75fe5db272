import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../../bundle/design-bundle.ts';
import { readinessOf } from '../../../bundle/draft/readiness.ts';
import { valuesToFill } from '../../../bundle/draft/values-to-fill.ts';
import { tryPlan } from '../../../design/commands/definition.ts';
import { realNetworksOf } from '../../../design/commands/series/typed-network.ts';
import { switchEndpoint } from '../../../design/commands/layers/switch-endpoint.ts';
import { planConfirmValue } from '../../../design/commands/document/confirm-value.ts';
import { parseCidr } from '../../../design/model/network/ip.ts';
import { environments } from '../../../design/model/schema/cluster.ts';
import { endpointKinds } from '../../../design/model/schema/endpoints.ts';
import { typedCellCommand } from '../../features/hosts/cells.ts';
import { hostRows, type HostsTableCell } from '../../features/hosts/rows.ts';
import { cellsOfDiagnostic, type HostsCell } from '../../store/hosts-cell.ts';
import { LineUser, arbitraryDrop } from './line-user.ts';
import { fillAddressesCommand } from './page-edits.ts';
import { loadBalancingChoices } from '../../../advice/front-choices.ts';
import { waiveCommand } from '../../../verdict/diagnostics/waive.ts';

/** Ordinary networks, those that overlap the pod or the service network, and tiny ones. */
const networks = [
  (zone: number) => `192.168.${zone}.0/24`,
  (zone: number) => `fd00:2${zone}::/64`,
  (zone: number) => `192.168.${zone}.0/24, fd00:2${zone}::/64`,
  (zone: number) => `10.244.${zone}.0/24`,
  (zone: number) => `10.96.${zone}.0/24`,
  (zone: number) => `fd00:10:244:${zone}::/64`,
  (zone: number) => `10.${zone}.0.0/8`,
  (zone: number) => `192.168.9.${zone * 8}/29`,
  (zone: number) => `192.168.9.${zone * 16}/28`,
];
const addresses = [
  '192.168.0.11',
  '192.168.0.77',
  '192.168.1.9/22',
  '172.16.3.4',
  '10.244.0.9',
  '10.96.0.9',
  'fd00:20::77',
  '192.168.0.78, fd00:20::78',
  '192.168.0.255',
  '127.0.0.1',
  'none',
  '',
];
const apiNames = [
  'api.corp.test',
  '192.168.0.11',
  '172.16.3.9',
  'fd00:20::99',
  'master-1',
  'a b',
  '',
];

type Act = (user: LineUser) => void;

function fillFromNetworks(user: LineUser, network: (zone: number) => string): void {
  user.edit(fillAddressesCommand(user.index, network), `networks like ${network(0)}`);
}

function typeInCell(user: LineUser, cell: HostsCell | undefined, text: string): void {
  user.edit(cell && tryPlan(() => typedCellCommand(user.index, cell, text)).plan, `type “${text}”`);
}

const addressCells = ({ index }: LineUser): HostsTableCell[] =>
  hostRows({ index, download: 'installer' }).flatMap(({ cells }) => cells.address ?? []);

const act: fc.Arbitrary<Act> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.constantFrom(...networks).map(
      (network): Act =>
        (user) =>
          fillFromNetworks(user, network),
    ),
  },
  fc.tuple(fc.nat(20), fc.constantFrom(...addresses)).map(([at, text]): Act => (user) => {
    const cells = addressCells(user);
    typeInCell(user, cells[at % cells.length], text);
  }),
  fc.constantFrom(...apiNames).map(
    (text): Act =>
      (user) =>
        typeInCell(user, { what: 'api-name' }, text),
  ),
  fc.constantFrom(...endpointKinds).map((kind): Act => (user) => {
    const [first] = user.index.topology.endpoints;
    user.edit(first && switchEndpoint(user.index, first.id, kind));
  }),
  fc.constantFrom(...environments).map((environment): Act => (user) => {
    user.edit({ type: 'update-settings', part: 'cluster', patch: { environment } }, environment);
  }),
  {
    weight: 2,
    arbitrary: arbitraryDrop.map(
      (drop): Act =>
        (user) =>
          void user.dropFromPalette([drop]),
    ),
  },
  fc.constant<Act>((user) => void user.clickUntilDone()),
);

/**
 * Fills in the cells of Hosts that still need a value (shown in blue), consistently with the
 * design's other values.
 */
function fillOpenHostCells(user: LineUser, isAfresh: boolean): void {
  const isIpv6 = parseCidr(user.index.topology.cluster.serviceSubnets[0] ?? '')?.family === 'IPv6';
  const usual = (zone: number): string => (isIpv6 ? `fd00:5${zone}::/64` : `172.31.${zone}.0/24`);
  const [known] = realNetworksOf(user.index);
  if (!isAfresh && known !== undefined) fillFromNetworks(user, () => known.cidr);
  fillFromNetworks(user, isAfresh ? () => usual(0) : usual);
  for (const open of valuesToFill(user.index, 'installer')) {
    if (open.what === 'api-name') typeInCell(user, { what: 'api-name' }, 'api.corp.test');
    else if (open.what === 'interface') typeInCell(user, { ...open, what: 'interface' }, 'ens3');
    else if (open.what === 'node-label')
      typeInCell(user, { ...open, what: 'node-label' }, `eu-${open.element}`);
    else if (open.what !== 'address')
      user.edit(planConfirmValue(user.index.topology, open), 'Enter');
  }
}

/**
 * Clicks the verdict line's buttons, applies the fixes in Problems, and retypes cells with errors.
 * If the errors return, picks another network for all hosts.
 */
function fixAllProblems(user: LineUser): void {
  let corrections = 0;
  for (let round = 0; round < 16; round += 1) {
    const buttons = user.clickUntilDone();
    const isGreen = user.assessment.statement.state === 'survives';
    const red = user.errors.flatMap(cellsOfDiagnostic);
    const front = user.errors.some(({ asksFront }) => asksFront)
      ? loadBalancingChoices(user.index)
      : [];
    const fix =
      user.errors.find((each) => each.fix !== undefined)?.fix ??
      front.find((each) => each.isRecommended);
    if (buttons.are === 'accept' && red.length === 0) {
      const { rule, texts } = buttons.doubt;
      const waiver = { rule, severity: 'off', reason: 'The condition holds.' } as const;
      user.edit(waiveCommand(user.index.topology, waiver, texts.title, [buttons.doubt]), 'accept');
      continue;
    }
    if (!isGreen && buttons.are !== 'cell' && red.length === 0) user.fail('The line has no way on');
    if (red.length > 0) {
      corrections += 1;
      for (const cell of corrections > 2 ? [...red, ...addressCells(user)] : red)
        typeInCell(user, cell, '');
      if (corrections > 2) fillOpenHostCells(user, true);
    } else if (fix !== undefined) {
      user.edit({ type: 'batch', label: fix.label, commands: fix.commands }, 'fix');
    } else if (user.assessment.toFill.installer > 0) fillOpenHostCells(user, false);
    else if (user.errors.length > 0) user.fail('An error has neither a fix nor a cell');
    else return;
  }
  user.fail('The way does not end');
}

it('leads to “Ready to install” after any drops and anything in Hosts', async () => {
  await fc.assert(
    fc.property(
      fc.array(arbitraryDrop, { minLength: 1, maxLength: 8, size: 'max' }),
      fc.boolean(),
      fc.array(act, { minLength: 1, maxLength: 5, size: 'max' }),
      (drops, isGreenFirst, acts) => {
        const user = new LineUser().dropFromPalette(drops);
        if (isGreenFirst) user.reachGreen();
        for (const each of acts) each(user);
        fixAllProblems(user);
        const bundle = buildDesignBundle(user.index.topology, 'en');
        const readiness = readinessOf(bundle);
        expect({ readiness, story: user.story }).toEqual({ readiness: 'ready', story: user.story });
      },
    ),
  );
});
