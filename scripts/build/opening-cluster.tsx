/*
 * A small script in the built HTML, which draws the servers of a first visit before the page's scripts have loaded. The
 * build cannot draw them, because their places depend on the size of the window.
 *
 * The greeting names a server, so that server must be visible with it. Keep the imports small and free of hooks.
 * Captions and timer rings wait for the live page, because their code would delay every visit. Links and saved runs
 * get no drawing, because their cluster is not known yet.
 */
import type { ReactElement, ReactNode } from 'react';
import { fitHeadline } from '../../src/app/diagrams/headline/fit-headline.js';
import { DiscDrawing } from '../../src/app/diagrams/stage/disc-drawing.js';
import { nodePairs, type StageGeometry } from '../../src/app/diagrams/stage/geometry.js';
import {
  lanePathData,
  linkCurveBetween,
} from '../../src/app/diagrams/stage/messages/message-lanes.js';
import { layOutStage } from '../../src/app/diagrams/stage/stage-layout.js';

/** A server at the start of the run. `shell.tsx` lists them in the attribute `data-opening-servers`. */
export interface OpeningServer {
  readonly id: string;
  readonly className: string;
  readonly details: readonly string[];
}

// Only the template of a first visit lists its servers.
const firstVisitPage = document.querySelector<HTMLElement>('[data-opening-servers]');
if (firstVisitPage !== null) {
  keepHeadlineFitted(firstVisitPage);
  keepClusterDrawn(firstVisitPage);
}

/** Fits the headline as the live page will, because the stage gets the height that the headline leaves. */
function keepHeadlineFitted(page: HTMLElement): void {
  const headline = page.querySelector<HTMLElement>('.headline');
  let frame = 0;
  function fitInNextFrame(): void {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(() => {
      if (headline?.isConnected) fitHeadline(headline);
    });
  }
  fitInNextFrame();
  addEventListener('resize', fitInNextFrame);
  // If a font fails to load, the headline stays as it is.
  for (const font of document.fonts) font.loaded.then(fitInNextFrame, () => {});
}

/** Draws the cluster whenever the stage gets a new size, until the live page replaces `page`. */
function keepClusterDrawn(page: HTMLElement): void {
  const servers = JSON.parse(page.dataset['openingServers'] ?? '') as readonly OpeningServer[];
  const ids = servers.map(({ id }) => id);
  const stageBox = page.querySelector('.stage-box');
  const tabsRoom = page.querySelector('.tabs-room');
  if (stageBox === null || tabsRoom === null) return;
  new ResizeObserver(() => {
    if (!page.isConnected) return;
    const em = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
    const { width, height } = tabsRoom.getBoundingClientRect();
    const geometry = layOutStage(ids, stageBox.getBoundingClientRect(), em, { width, height });
    stageBox.replaceChildren(...toSvgNodes(<OpeningCluster {...{ servers, geometry }} />));
  }).observe(stageBox);
}

interface Props {
  readonly servers: readonly OpeningServer[];
  readonly geometry: StageGeometry;
}

function OpeningCluster({ servers, geometry }: Props) {
  return (
    <svg className="still" width={geometry.width} height={geometry.height} role="presentation">
      {nodePairs(geometry).map(([a, b]) => (
        <path
          key={`${a.id}${b.id}`}
          className="link"
          d={lanePathData(linkCurveBetween(geometry, a, b), 1)}
        />
      ))}
      {servers.map(({ id, className, details }, i) => {
        const spot = geometry.spots[i];
        return (
          <g key={id} className={className}>
            {spot && <DiscDrawing {...{ spot, geometry, details }} />}
          </g>
        );
      })}
    </svg>
  );
}

type SvgProps = Readonly<Record<string, string | number | undefined>>;
type SvgElement = ReactElement<SvgProps, string> | ReactElement<SvgProps, SvgComponent>;
type SvgComponent = (props: SvgProps) => ReactNode;

/** Renders SVG elements and components without hooks. React itself is far too large for this script. */
function toSvgNodes(content: ReactNode): readonly (Node | string)[] {
  if (Array.isArray(content)) return content.flatMap(toSvgNodes);
  if (typeof content === 'string') return [content];
  if (!content) return [];
  const { type, props } = content as SvgElement;
  if (typeof type === 'function') return toSvgNodes(type(props));
  const { children, ...attributes } = props;
  const element = document.createElementNS('http://www.w3.org/2000/svg', type);
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(attributeNameOf(name), `${value}`);
  element.append(...toSvgNodes(children));
  return [element];
}

function attributeNameOf(prop: string): string {
  return prop === 'className' ? 'class' : prop.replaceAll(/[A-Z]/g, '-$&').toLowerCase();
}
