import type { ReactElement } from 'react';
import { isCloud } from '../../../design/model/network/environment.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { useDocument } from '../../platform/react/workspace.tsx';
import { ChoiceControl, type ControlProps } from './controls.tsx';

const texts = localizedTexts({
  external: 'Appliance, such as an F5',
  cloud: 'The cloud’s load balancer',
});

/** The software of the load balancers, and the kinds of load balancer that run on no host. */
export function BalancerKindControl(props: ControlProps): ReactElement {
  const isInCloud = useDocument(({ topology }) => isCloud(topology.cluster.environment));
  const choices = {
    ...props.property.choices,
    external: { label: texts.external },
    ...(isInCloud && { cloud: { label: texts.cloud } }),
  };
  return <ChoiceControl {...props} property={{ ...props.property, choices }} />;
}
