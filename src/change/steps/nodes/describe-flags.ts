import { stepText } from '../../../bundle/shell/step.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import { inlineCode } from '../../../report/blocks/inline.ts';
import type { PlanItem } from '../../change-plan.ts';
import { flagsByProgram, type ControlPlaneSettings } from '../../compare/program-settings.ts';

const texts = localizedTexts({
  gets: 'With the new settings, {program} runs with {flags}.',
  drops: 'With the new settings, {program} no longer uses {flags}.',
});

const flagText = ({ name, value }: ProgramOption): string => `--${name}=${value}`;

/** Names the flags that differ, including those that Quorate adds itself. Without `before`, names all. */
export function describeFlags(
  after?: ControlPlaneSettings,
  before?: ControlPlaneSettings,
): PlanItem[] {
  const known = new Map(flagsByProgram(before));
  return flagsByProgram(after).flatMap(([program, wanted]) => {
    const old = known.get(program) ?? [];
    const found = {
      gets: wanted.filter((each) => !old.map(flagText).includes(flagText(each))),
      drops: old.filter(({ name }) => wanted.every((each) => each.name !== name)),
    };
    return (['gets', 'drops'] as const).flatMap((kind) => {
      const flags = found[kind].map((each) => inlineCode(flagText(each)));
      return flags.length === 0 ? [] : stepText(texts[kind], { program, flags });
    });
  });
}
