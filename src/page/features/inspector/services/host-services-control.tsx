import type { ReactElement } from 'react';
import { planHostServices } from '../../../../design/commands/moving/place-service.ts';
import { servicesOnCard } from '../../../../design/layout/service-shapes.ts';
import { serviceWithId } from '../../../../design/services/services.ts';
import { dispatchPlan } from '../../../platform/react/edit-service.ts';
import { usePositionFreeIndex, useText, useWorkspace } from '../../../platform/react/workspace.tsx';
import { useCommonFieldProps, useExample, type ControlProps } from '../controls.tsx';
import { ListProperty } from '../fields.tsx';

/** The services that all selected hosts run, including those that a setting puts there. */
export function HostServicesControl(props: ControlProps): ReactElement {
  const workspace = useWorkspace();
  const { say } = useText();
  const index = usePositionFreeIndex();
  const hosts = props.subject.elements.map(({ id }) => String(id));
  const services = servicesOnCard(index, hosts).flatMap((each) =>
    each.hosts.length === hosts.length ? (serviceWithId(index, each.id) ?? []) : [],
  );
  const shown = services.map(({ name }) => say(name));
  return (
    <ListProperty
      {...useCommonFieldProps(props)}
      hasSpaces
      value={shown}
      placeholder={useExample(props.property)}
      errorOf={() => undefined}
      write={(names) => {
        const added = names.filter((name) => !shown.includes(name));
        const removed = services.filter(({ name }) => !names.includes(say(name)));
        if (added.length + removed.length === 0) return undefined;
        return dispatchPlan(workspace, (now) => planHostServices(now, hosts, added, removed));
      }}
    />
  );
}
