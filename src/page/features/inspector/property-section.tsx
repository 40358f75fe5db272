import { use, type ReactElement, type ReactNode } from 'react';
import { toPercent } from '../../../verdict/analysis/exact/availability-text.ts';
import type { Language } from '../../../design/model/message.ts';
import {
  translateLabel,
  properties,
  propertyOf,
  propertyValueLabel,
  propertyValueType,
  type PropertyGroup,
  type Property,
  visibleProperties,
} from '../../../design/model/properties/registry.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { controls } from './controls.tsx';
import { ShownAsWord } from './fields.tsx';
import styles from './inspector.module.css';
import { Section } from './parts.tsx';
import { gibibyte, specialControls } from './special-controls.tsx';
import { commonValue, type FormSubject } from './subject.ts';
import { texts } from './texts.ts';

/**
 * The field of a property. Its type and limits come from the schema, its texts from the
 * `properties` table.
 */
export function PropertyField({
  subject,
  name,
  label,
}: {
  subject: FormSubject;
  name: string;
  /** Overrides the label from the `properties` table. */
  label?: string;
}): ReactElement | null {
  const row = propertyOf(subject.owner, name);
  if (row === undefined) return null;
  const property = label === undefined ? row : { ...row, short: label };
  const Control =
    property.control === undefined
      ? controls[propertyValueType(subject.owner, name).type]
      : specialControls[property.control];
  if (Control === undefined) return null;
  const control = <Control subject={subject} name={name} property={property} />;
  // A word has no `data-property`, so that a search for a setting finds the field in its form.
  return use(ShownAsWord) !== undefined ? (
    control
  ) : (
    <div className={styles['property']} data-property={`${subject.owner}.${name}`}>
      {control}
    </div>
  );
}

/** The properties of a group. Without a group, those that come first in the form. */
function propertiesInGroup({ owner, elements }: FormSubject, group?: PropertyGroup) {
  return visibleProperties(owner, elements).filter(
    ([, row]) => row.group === group && row.control !== 'none',
  );
}

/** Whether the subject has editable properties outside all groups. */
export function hasUngroupedFields(subject: FormSubject): boolean {
  return propertiesInGroup(subject).length > 0;
}

export interface PropertyFieldsProps {
  readonly subject: FormSubject;
  readonly group?: PropertyGroup;
  readonly without?: readonly string[];
}

export function PropertyFields({
  subject,
  group,
  without = [],
}: PropertyFieldsProps): ReactElement {
  return (
    <>
      {propertiesInGroup(subject, group).map(
        ([name]) =>
          !without.includes(name) && <PropertyField key={name} subject={subject} name={name} />,
      )}
    </>
  );
}

export interface PropertySectionProps {
  readonly group: PropertyGroup;
  /** Elements that are edited together, such as a host and its only component. */
  readonly subjects: readonly FormSubject[];
  /** A prefix for the title, such as “2 hosts”, if several kinds of element have this section. */
  readonly of?: string | undefined;
  /** Replaces the values beside the title. */
  readonly value?: string;
  /** Fields before those of the group. */
  readonly children?: ReactNode;
}

/**
 * A collapsed section with a summary of its values next to the title. It expands if a field has a
 * problem or was searched for.
 */
export function PropertySection({
  group,
  subjects,
  of,
  value,
  children,
}: PropertySectionProps): ReactElement | null {
  const t = useTexts(texts);
  const { language } = useText();
  const asked = useSession((state) => state.askedSetting);
  const rows = subjects.flatMap((subject) =>
    propertiesInGroup(subject, group).map(([name, property]) => ({ subject, name, property })),
  );
  if (rows.length === 0 && children === undefined) return null;
  const told = rows.flatMap(({ subject, name, property }) => {
    const common = commonValue(subject, name, false);
    if (common === properties[subject.owner].usual[name]) return [];
    return (common === null ? t('mixed') : summaryValueText(property, common, language)) ?? [];
  });
  const title = t(`sections.${group}`);
  return (
    <Section
      title={of === undefined ? title : t('sectionOf', { of, title })}
      value={
        (value ?? [...new Set(told)].join(', ')) ||
        (group === 'hardware' ? t('notSet') : t('assumed'))
      }
      closed={
        !rows.some(
          ({ subject, name }) =>
            subject.diagnostics.has(name) || (asked?.part === subject.owner && asked.name === name),
        )
      }
    >
      {children}
      {subjects.map((subject) => (
        <PropertyFields key={subject.owner} subject={subject} group={group} />
      ))}
    </Section>
  );
}

/**
 * A value for the summary of a section. A boolean gives its label if it is true, and otherwise
 * nothing.
 */
function summaryValueText(
  property: Property,
  value: unknown,
  language: Language,
): string | undefined {
  if (property.control === 'percent' && typeof value === 'number') return `${toPercent(value)}%`;
  if (property.control === 'gibibytes' && typeof value === 'number') {
    return value === 0 ? undefined : `${value / gibibyte} GiB`;
  }
  if (typeof value === 'boolean' && property.choices === undefined) {
    return value ? translateLabel(property.label, language) : undefined;
  }
  return propertyValueLabel(property, value, language);
}
