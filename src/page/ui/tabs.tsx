import { Tabs as RadixTabs } from 'radix-ui';
import { useEffect, useRef, type ReactElement, type ReactNode } from 'react';
import { Badge, type Tone } from './badge.tsx';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import styles from './tabs.module.css';

export interface TabItem {
  value: string;
  label: string;
  icon?: IconComponent | undefined;
  /** A number after the label. */
  count?: number | undefined;
  countTone?: Tone | undefined;
  testId?: string | undefined;
}

export interface TabsProps {
  /** Accessible name of the row of tabs. */
  label: string;
  tabs: readonly TabItem[];
  value: string;
  onValueChange: (value: string) => void;
  /** Controls at the end of the row. */
  actions?: ReactNode;
  className?: string | undefined;
  /** {@link TabPanel}s, one for each tab. */
  children: ReactNode;
}

/** Tabs that fill their container. The arrow keys move between them and open them. */
export function Tabs({
  label,
  tabs,
  value,
  onValueChange,
  actions,
  className,
  children,
}: TabsProps): ReactElement {
  const list = useRef<HTMLDivElement>(null);
  // On a small screen, the tab list can be wider than the page. Scroll to the open tab.
  useEffect(() => {
    const open = list.current?.querySelector<HTMLElement>('[data-state=active]');
    if (open && list.current)
      list.current.scrollLeft = open.offsetLeft - list.current.offsetLeft - 40;
  }, [value]);
  return (
    <RadixTabs.Root
      className={cx(styles['root'], className)}
      value={value}
      onValueChange={onValueChange}
    >
      <div className={styles['bar']}>
        <RadixTabs.List ref={list} className={styles['list']} aria-label={label}>
          {tabs.map(({ icon: Icon, ...tab }) => (
            <RadixTabs.Trigger
              key={tab.value}
              value={tab.value}
              className={styles['tab']}
              data-testid={tab.testId}
            >
              {Icon && <Icon size={14} aria-hidden />}
              {tab.label}
              {tab.count !== undefined && <Badge tone={tab.countTone}>{tab.count}</Badge>}
            </RadixTabs.Trigger>
          ))}
        </RadixTabs.List>
        {actions !== undefined && <div className={styles['actions']}>{actions}</div>}
      </div>
      {children}
    </RadixTabs.Root>
  );
}

export interface TabPanelProps {
  value: string;
  /** Keeps the content mounted, hidden, while another tab is open. */
  keepMounted?: boolean | undefined;
  className?: string | undefined;
  children: ReactNode;
}

/** Content of a tab. Unmounted while another tab is open, unless `keepMounted` is set. */
export function TabPanel({
  value,
  keepMounted = false,
  className,
  children,
}: TabPanelProps): ReactElement {
  return (
    <RadixTabs.Content
      value={value}
      className={cx(styles['panel'], className)}
      {...(keepMounted && { forceMount: true as const })}
    >
      {children}
    </RadixTabs.Content>
  );
}
