import type { ReactElement } from 'react';
import type { DrawnIcon } from '../../platform/react/drawn-icon.ts';
import { kindIcons } from '../../platform/react/kind-icon.tsx';
import styles from './front-picture.module.css';

/** A shape with its centre, in a picture of 136 by 92 units. */
interface PictureShape {
  readonly x: number;
  readonly y: number;
  readonly family: 'endpoint' | 'load-balancer' | 'control-plane' | 'worker';
  readonly content: DrawnIcon | string;
}

interface PictureLine {
  readonly from: PictureShape;
  readonly to: PictureShape;
  readonly isStandby: boolean;
}

const shapeHeight = 16;
const columns = [28, 68, 108];
const shapeRow = (
  xs: readonly number[],
  y: number,
  family: PictureShape['family'],
  content: PictureShape['content'],
): PictureShape[] => xs.map((x) => ({ x, y, family, content }));

const masters = shapeRow(columns, 77, 'control-plane', kindIcons['control-plane']);
const balancers = shapeRow([48, 88], 47, 'load-balancer', kindIcons['load-balancer']);
const balancersOnMasters = shapeRow(columns, 59, 'load-balancer', kindIcons['load-balancer']);
const vip = shapeRow([68], 19, 'endpoint', 'VIP');
const dns = shapeRow([68], 19, 'endpoint', 'DNS');
const proxies = shapeRow([48, 88], 37, 'load-balancer', kindIcons['load-balancer']);

/**
 * Draws a line from each source to each target. Lines to targets after the first `active` ones are
 * standby lines.
 */
function linesBetween(
  sources: readonly PictureShape[],
  targets: readonly PictureShape[],
  active = Infinity,
): PictureLine[] {
  return sources.flatMap((from) =>
    targets.map((to, at) => ({ from, to, isStandby: at >= active })),
  );
}

const linesOfPicture = {
  pair: [...linesBetween(vip, balancers, 1), ...linesBetween(balancers, masters)],
  onMasters: linesBetween(vip, balancersOnMasters, 1),
  kubeVip: linesBetween(vip, masters, 1),
  dns: [...linesBetween(dns, balancers), ...linesBetween(balancers, masters)],
  dnsMasters: linesBetween(dns, masters),
  cloud: linesBetween(shapeRow([68], 19, 'endpoint', kindIcons['cloud-lb']), masters),
  external: linesBetween(shapeRow([68], 19, 'endpoint', kindIcons['external-lb']), masters),
  nodeProxy: linesBetween(proxies, masters),
  direct: linesBetween(shapeRow([68], 19, 'endpoint', kindIcons.direct), masters.slice(0, 1)),
};

export type FrontPictureId = keyof typeof linesOfPicture;

/**
 * A small drawing of one way in which clients reach three masters, in the colours and icons of the
 * canvas.
 */
export function FrontPicture({ id }: { id: FrontPictureId }): ReactElement {
  const lines = linesOfPicture[id];
  const nodes = id === 'nodeProxy' ? shapeRow([48, 88], 19, 'worker', kindIcons.worker) : [];
  const shapes = new Set([...lines.flatMap(({ from, to }) => [from, to]), ...masters, ...nodes]);
  return (
    <svg viewBox="0 0 136 92" className={styles['picture']} aria-hidden>
      {[true, false].map((isStandby) => (
        <path
          key={String(isStandby)}
          d={lines
            .filter((line) => line.isStandby === isStandby)
            .map(pathOfLine)
            .join('')}
          className={styles['line']}
          data-standby={isStandby}
        />
      ))}
      {[...shapes].map((shape) => (
        <SmallShape key={`${shape.x} ${shape.y}`} {...shape} />
      ))}
    </svg>
  );
}

function pathOfLine({ from, to }: PictureLine): string {
  return `M${from.x} ${from.y}V${(from.y + to.y) / 2}H${to.x}V${to.y}`;
}

function SmallShape({ x, y, family, content: Content }: PictureShape): ReactElement {
  const [width, radius] = family === 'endpoint' ? [40, shapeHeight / 2] : [30, 3];
  return (
    <g transform={`translate(${x} ${y})`} className={styles['shape']} data-family={family}>
      <rect x={-width / 2} y={-shapeHeight / 2} width={width} height={shapeHeight} rx={radius} />
      {typeof Content === 'string' ? (
        <text y={3.5}>{Content}</text>
      ) : (
        <g transform="translate(-5.5 -5.5)">
          <Content size={11} />
        </g>
      )}
    </g>
  );
}
