import type { NodeId } from '../../../../core/raft/node.js';
import { SETTING_LIMITS } from '../../../../core/simulation/settings.js';
import { linkName, type LinkQuality } from '../../../../core/simulation/world.js';
import { formatMsRange } from '../../../../i18n/format-ms.js';
import { useApp, useAppState, useIsLive } from '../../../ui/app-context.js';
import { NumberField, useClusterSetupWords } from '../setup/number-field.js';
import { useFaultWords } from './words.js';
import '../../../ui/inspector-headings.css';

interface LinkEnds {
  readonly from: NodeId;
  readonly to: NodeId;
}

const NO_OVERRIDE: LinkQuality = { latency: null, loss: null };

/** Shows whether a link carries messages in each direction, and its latency and loss. The latency is set in the link's menu. */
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
  const setup = useClusterSetupWords();
  const { raftarium } = useApp();
  const settings = useAppState((state) => state.moment.world.settings);
  const override = useAppState((state) => state.moment.world.oddities.links[linkName(from, to)]);
  const setQuality = (quality: LinkQuality) =>
    raftarium.dispatch({ do: 'link', from, to, ...quality });
  const [minLoss, maxLoss] = SETTING_LIMITS.loss;
  return (
    <section aria-label={`${from} → ${to}`}>
      <h3 translate="no">
        {from} → {to}
      </h3>
      <p className="spread">
        {words.latency}
        <span translate="no">{formatMsRange(override?.latency ?? settings.latency)} ms</span>
      </p>
      <NumberField
        label={setup.loss}
        unit={setup.percent}
        value={Math.round((override?.loss ?? settings.loss) * 100)}
        limit={[minLoss * 100, maxLoss * 100]}
        onChange={(percent) => setQuality({ ...NO_OVERRIDE, ...override, loss: percent / 100 })}
      />
      {override !== undefined && (
        <button type="button" onClick={() => setQuality(NO_OVERRIDE)}>
          {words.useDefaults}
        </button>
      )}
    </section>
  );
}
