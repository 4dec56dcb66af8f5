import type { NodeId } from '../../../../core/raft/node.js';
import { linkName, type LinkQuality } from '../../../../core/simulation/world.js';
import { useApp, useAppState, useIsLive } from '../../../ui/app-context.js';
import { LatencyAndLossFields } from '../setup/latency-loss-fields.js';
import { useFaultWords } from './words.js';
import '../../../ui/inspector-headings.css';

interface LinkEnds {
  readonly from: NodeId;
  readonly to: NodeId;
}

const NO_OVERRIDE: LinkQuality = { latency: null, loss: null };

/** Shows whether a link carries messages in each direction, and its own latency and loss. */
export function LinkInspector({ from, to }: LinkEnds) {
  const { link: words, gone } = useFaultWords();
  const isLive = useIsLive();
  const isCutForward = useIsCut(from, to);
  const isCutBackward = useIsCut(to, from);
  const nodesExist = useAppState(({ moment: { world } }) =>
    [from, to].every((id) => world.servers.some((server) => server.id === id)),
  );
  if (!nodesExist) return <p className="empty">{gone}</p>;
  function describeState(): string {
    if (isCutForward && isCutBackward) return words.cut;
    if (isCutForward) return words.oneWay(from, to);
    return isCutBackward ? words.oneWay(to, from) : words.open;
  }
  return (
    <>
      <header className="inspector-head row">
        <h2>{words.title(from, to)}</h2>
      </header>
      <p className="why">{describeState()}</p>
      {!isLive && (
        <div className="link-directions tiles">
          <DirectionSettings from={from} to={to} />
          <DirectionSettings from={to} to={from} />
        </div>
      )}
    </>
  );
}

function useIsCut(from: NodeId, to: NodeId): boolean {
  return useAppState((state) => state.moment.world.cuts.includes(linkName(from, to)));
}

function DirectionSettings({ from, to }: LinkEnds) {
  const words = useFaultWords().link;
  const { raftarium } = useApp();
  const settings = useAppState((state) => state.moment.world.settings);
  const override = useAppState((state) => state.moment.world.oddities.links[linkName(from, to)]);
  const setQuality = (quality: LinkQuality) =>
    raftarium.dispatch({ do: 'link', from, to, ...quality });
  const { latency, loss } = settings;
  const quality = { latency: override?.latency ?? latency, loss: override?.loss ?? loss };
  return (
    <section aria-label={`${from} → ${to}`}>
      <h3 translate="no">
        {from} → {to}
      </h3>
      <LatencyAndLossFields
        quality={quality}
        onChange={(changed) => setQuality({ ...NO_OVERRIDE, ...override, ...changed })}
      />
      {override !== undefined && (
        <button type="button" onClick={() => setQuality(NO_OVERRIDE)}>
          {words.useDefaults}
        </button>
      )}
    </section>
  );
}
