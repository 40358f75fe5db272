import type { Command } from '../../design/commands/command.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { frontKinds, type FrontKind } from '../../design/commands/layers/front.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { properties } from '../../design/model/properties/registry.ts';
import type { Host, Topology } from '../../design/model/topology.ts';
import { optionOf, type Chooser } from '../../advice/switches/choosers.ts';
import { propertySwitchCommands } from '../../advice/switches/property-switch.ts';
import { effectsOfSwitch, wordEffects } from '../../advice/switches/describe-switch.ts';
import { planSwitch } from '../../advice/switches/plan-switch.ts';
import { switchFront } from '../../advice/switches/switch-front.ts';
import { topology } from '../topology-builder.ts';

export const optionsOfChooser: Readonly<Record<Chooser, readonly string[]>> = {
  installer: Object.keys(properties.cluster.rows.installer.choices),
  environment: ['on-premises', 'aws', 'other'],
  software: ['haproxy', 'nginx'],
  placement: ['stacked', 'external'],
  front: frontKinds,
};

/** Edits a design and uses its choosers, with an undo history as the page has it. */
export class SwitchingUser {
  readonly past: Topology[] = [];
  design: Topology;

  constructor(design: Topology) {
    this.design = design;
  }

  get index(): TopologyIndex {
    return indexTopology(this.design);
  }

  host(name: string): Host {
    return this.design.hosts.find((each) => each.name === name)!;
  }

  /** The option that the design has, as `choose` takes it. */
  option(chooser: Chooser): string | undefined {
    return optionOf[chooser](this.index)?.split(' ')[0];
  }

  edit(edit: Command | ((draft: DesignDraft) => unknown)): void {
    const draft = new DesignDraft(this.index);
    if (typeof edit === 'function') edit(draft);
    else draft.run(edit);
    this.#take(draft);
  }

  /** Returns what the option has said beforehand, in English. */
  choose(chooser: Chooser, option: string): string[] {
    if (option === this.option(chooser)) return [];
    const { index } = this;
    const clusters = [...index.clusters.keys()];
    const planned = planSwitch(index, this.past, chooser, (draft) => {
      if (chooser === 'front') return switchFront(draft, option as FrontKind);
      for (const each of propertySwitchCommands(draft.index, chooser, option, clusters))
        draft.run(each);
    });
    this.#take(planned.draft);
    const effects = planned.draft.refused ? [] : effectsOfSwitch(index, planned, chooser);
    return wordEffects(effects, 'coming').map((each) => renderMessage(each, 'en'));
  }

  #take({ commands, index }: DesignDraft): void {
    if (commands === undefined || index.topology === this.design) return;
    this.past.push(this.design);
    this.design = index.topology;
  }
}

/** A user whose design has unusual settings, so that a lost one shows. */
export const withNginx = (): SwitchingUser =>
  new SwitchingUser(
    topology()
      .loadBalancers(2, { software: 'nginx', healthCheck: 'tcp', port: 9443 })
      .controlPlanes(3)
      .externalEtcd(3)
      .workers(2)
      .vip('10.0.0.100', { virtualRouterId: 77 })
      .build(),
  );

export function setAddress(user: SwitchingUser, name: string, address: string): void {
  user.edit((draft) => draft.patch('hosts', user.host(name).id, { addresses: [address] }));
}
