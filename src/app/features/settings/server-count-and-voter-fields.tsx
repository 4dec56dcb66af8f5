import { SETTING_LIMITS } from '../../../core/simulation/settings.js';
import { useClusterSetupWords } from './number-field.js';
import {
  allowsMembershipChanges,
  serverIdsOf,
  initialVotersOfDraft,
  type SetupDraftProps,
} from './setup-draft.js';

/** The number of servers, and which of them vote at first. */
export function ServerCountAndVoterFields({ draft, onChange }: SetupDraftProps) {
  const words = useClusterSetupWords();
  const [min, max] = SETTING_LIMITS.nodes;
  const ids = serverIdsOf(draft);
  const voters = initialVotersOfDraft(draft);
  return (
    <section className="setup-servers">
      <header>
        <h2 data-field="nodes">{words.servers}</h2>
        <div className="switch" role="group" aria-label={words.servers}>
          {Array.from({ length: max - min + 1 }, (_, i) => min + i).map((nodes) => (
            <button
              key={nodes}
              type="button"
              aria-pressed={nodes === draft.nodes}
              onClick={() => onChange({ nodes })}
            >
              {nodes}
            </button>
          ))}
        </div>
      </header>
      <ServerRing ids={ids} voters={voters} />
      {allowsMembershipChanges(draft.capabilities) && (
        <div className="row" role="group" aria-label={words.members}>
          <b>{words.members}</b>
          {ids.map((id) => {
            const outsiders = ids.filter((one) => voters.includes(one) === (one === id));
            return (
              <button
                key={id}
                type="button"
                aria-pressed={voters.includes(id)}
                disabled={outsiders.length === ids.length}
                onClick={() => onChange({ outsiders })}
              >
                {id}
              </button>
            );
          })}
        </div>
      )}
    </section>
  );
}

/** In units of the drawing. */
const RING_RADIUS = 120;
const SERVER_RADIUS = 30;

function ServerRing({ ids, voters }: Readonly<Record<'ids' | 'voters', readonly string[]>>) {
  const radius = ids.length === 1 ? 0 : RING_RADIUS;
  const places = ids.map((id, i) => {
    const angle = (2 * Math.PI * i) / ids.length;
    return { id, x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  });
  const members = places.filter(({ id }) => voters.includes(id));
  const links = members.flatMap((a, i) =>
    members.slice(0, i).map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`),
  );
  const extent = RING_RADIUS + SERVER_RADIUS + 2;
  return (
    <svg
      className="setup-ring"
      viewBox={`${-extent} ${-extent} ${2 * extent} ${2 * extent}`}
      aria-hidden="true"
    >
      <path d={links.join('')} />
      {places.map(({ id, x, y }) => (
        <g key={id} transform={`translate(${x} ${y})`}>
          <circle r={SERVER_RADIUS} strokeDasharray={voters.includes(id) ? undefined : '4 4'} />
          <text>{id}</text>
        </g>
      ))}
    </svg>
  );
}
