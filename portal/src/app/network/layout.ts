import { Graph, layout } from '@dagrejs/dagre';
import { Line } from '../model/picture';

const BOX = { width: 184, height: 84 };
const SMALL_BOX = { width: 172, height: 44 };

export interface Area {
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface Layout {
  width: number;
  height: number;
  /** Of boxes and frames, by their paths. */
  areas: Map<string, Area>;
  /** SVG paths, in the order of the lines. */
  curves: string[];
}

/** Arranges boxes from left to right along their lines. */
export function arrange(boxes: { id: string; frame?: string; isSmall: boolean; kind: string }[], lines: Line[]): Layout {
  const graph = new Graph({ compound: true });
  const hasFrames = boxes.some(({ frame }) => frame);
  const inOrder = <T>(all: T[]) => (hasFrames ? all : all.toReversed()); // so that the first is at the top
  graph.setGraph({ rankdir: 'LR', nodesep: 10, edgesep: hasFrames ? 6 : 2, ranksep: 56, marginx: 4, marginy: hasFrames ? 22 : 4 });
  for (const { id, frame, isSmall } of inOrder(boxes)) {
    graph.setNode(id, { ...(isSmall ? SMALL_BOX : BOX) });
    if (frame) graph.setNode(frame, {}).setParent(id, frame);
  }
  inOrder(lines).forEach(({ from, to }) => graph.setEdge(from, to, {}));
  // A box without a line stands in the column of its kind.
  const kinds = new Map(boxes.map(({ id, kind }) => [id, kind]));
  for (const { id, kind } of boxes.filter(({ id }) => !graph.nodeEdges(id)?.length)) {
    const peer = lines.find(({ to }) => kinds.get(to) === kind);
    if (peer) graph.setEdge(peer.from, id, {});
  }
  layout(graph);
  const areas = new Map<string, Area>();
  for (const id of graph.nodes()) {
    const { x, y, width, height } = graph.node(id);
    areas.set(id, { left: x - width / 2, top: y - height / 2, width, height });
  }
  const curves = lines.map(({ from, to }) => curve(areas.get(from)!, areas.get(to)!, graph.edge(from, to).points));
  return { width: graph.graph().width ?? 0, height: graph.graph().height ?? 0, areas, curves };
}

/** From the side of one box to that of the other. It passes the columns between them where the layout has left room. */
function curve(from: Area, to: Area, points: { x: number; y: number }[]): string {
  if (from.left > to.left) return curve(to, from, points.toReversed());
  const [start, end] = [from.left + from.width, to.left];
  const passes = points.filter(({ x }) => x > start + from.width / 2 && x < end - from.width / 2);
  const columns = passes.filter((_, index) => index % 2 === 0); // the others lie between two columns
  const way = columns.map(({ x, y }) => ({ enter: x - from.width / 2, leave: x + from.width / 2, y }));
  let [x, y] = [start, from.top + from.height / 2];
  let path = `M${x} ${y}`;
  for (const next of [...way, { enter: end, leave: end, y: to.top + to.height / 2 }]) {
    const middle = (x + next.enter) / 2;
    path += `C${middle} ${y} ${middle} ${next.y} ${next.enter} ${next.y}H${next.leave}`;
    [x, y] = [next.leave, next.y];
  }
  return path;
}
