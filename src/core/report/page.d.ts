// The types that the scripts in embedded/ name.

/** A point of a chart of curves: the number of its line, and its number on that line. */
type Place = { line: number; stop: number };

/** A unit of time, its length in seconds, and the least count that is written in this unit. */
type Unit = [name: string, seconds: number, least: number];

/** One setting of the slider. stops_json() in slider.cpp writes it. The rates are false alarms per month. */
type Stop = [
  value: number, name: string, meanSeconds: number | null, p99Seconds: number | null,
  rate: number, leastRate: number, mostRate: number, survives?: string, within?: string, onAverage?: string,
];

/** The slider's input. The browser converts its value from and to text, and the script ignores other keys. */
interface Dial extends Pick<HTMLInputElement, "setAttribute"> {
  value: number;
  addEventListener(type: "input", listener: () => void): void;
  addEventListener(type: "keydown", listener: (event: KeyboardEvent & { key: Arrow }) => void): void;
}
type Arrow = "ArrowRight" | "ArrowUp" | "ArrowLeft" | "ArrowDown";

/** A chart on the screen. The chart of the slider has a plotting area, and gets a mark for the current setting. */
interface Chart extends SVGSVGElement {
  getScreenCTM(): DOMMatrix;
}
type SliderChart = {
  querySelector(query: ".plane"): SVGElement & { dataset: { x: string; y: string } };
  querySelector(query: ".here"): SVGElement | null;
} & Chart;

/** The element that a query finds. */
type Found<Query> =
  Query extends "svg.chart" ? Chart :
  Query extends ".slider svg.chart" ? SliderChart :
  Query extends ".wide table" ? HTMLTableElement :
  Query extends "tr" ? HTMLTableRowElement :
  Query extends "thead tr:last-child th" ? HTMLTableCellElement : HTMLElement;

// These two facts of the DOM are missing in TypeScript's own types.
interface Element {
  setAttribute(name: string, value: number | boolean): void;
}
interface HTMLTableCellElement {
  textContent: string;
}
