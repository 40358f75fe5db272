import { useRef, type ReactElement, type ReactNode } from 'react';
import { tryPlan } from '../../../design/commands/definition.ts';
import {
  planZoneSubnet,
  subnetsOfZone,
} from '../../../design/commands/elements/move-zone-subnet.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Subnet } from '../../../design/graph/virtual-ips.ts';
import { verbatim } from '../../../design/model/message.ts';
import { isPlaceholderSubnet } from '../../../design/model/provenance/placeholders.ts';
import { useTextDraft, type WriteResult } from '../../fields/draft.ts';
import { KEEPS_DRAFT } from '../../fields/leave-field.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { usePositionFreeIndex, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { texts } from './texts.ts';

/** A field for each subnet of a zone, or an empty one. */
export function ZoneSubnets({ id }: { id: string }): ReactNode {
  const t = useTexts(texts);
  const index = usePositionFreeIndex();
  const subnets = subnetsOfZone(index, id);
  // The key is the position, so that the field keeps the focus when its subnet changes.
  return Array.from({ length: Math.max(1, subnets.length) }, (_, at) => (
    <SubnetField
      key={at}
      zone={id}
      subnet={subnets[at]}
      label={subnets.length > 1 ? t('subnet.numbered', { number: at + 1 }) : t('subnet.label')}
    />
  ));
}

/** Only the button renumbers typed addresses, because a /25 instead of a /24 can be a typo. */
function SubnetField(props: {
  zone: string;
  subnet: Subnet | undefined;
  label: string;
}): ReactElement {
  const { zone, subnet, label } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const index = usePositionFreeIndex();
  const field = useRef<HTMLInputElement>(null);
  const isByButton = useRef(false);
  const planOf = (text: string) => tryPlan(() => planZoneSubnet(index, zone, text, subnet?.cidr));
  const write = (text: string): WriteResult => {
    if (text === '' && subnet === undefined) return undefined;
    const { plan, refusal } = planOf(text);
    if (plan === undefined) return refusal;
    if (plan.renumbersTyped && !isByButton.current)
      return verbatim(t('subnet.needsButton', { button: say(plan.label) }));
    const result = document.getState().dispatch(plan.command);
    if (!result.ok) return result.reason;
    const note = plan.noteAfter(indexTopology(result.topology));
    if (note) session.getState().notify('warning', note);
    return undefined;
  };
  const draft = useTextDraft({ label, stored: subnet?.cidr ?? '', write });
  const waiting = draft.problem && planOf(draft.typed ?? '').plan;
  const isPlaceholder = index.topology.network.hostSubnets.some(
    (each) => each.cidr === subnet?.cidr && isPlaceholderSubnet(each),
  );
  const hint = isPlaceholder ? 'placeholder' : subnet?.declared ? 'subnet.moves' : 'subnet.assumed';
  return (
    <>
      <TextField
        label={label}
        layout="row"
        mono
        value={draft.inputProps.value}
        placeholder={t('suchAs', { example: '10.0.1.0/24' })}
        hint={subnet && t(hint)}
        error={draft.problem && say(draft.problem)}
        inputRef={field}
        inputProps={draft.inputProps}
      />
      {waiting?.renumbersTyped && (
        <div>
          <Button
            {...KEEPS_DRAFT}
            onClick={() => {
              field.current?.focus();
              isByButton.current = true;
              draft.commit();
              isByButton.current = false;
            }}
          >
            {say(waiting.label)}
          </Button>
        </div>
      )}
    </>
  );
}
