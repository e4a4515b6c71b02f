/* Figures: a heading, a sentence that says how to read it, the chart, and its data as CSV. */
import { html, useEffect, useRef, useState } from './preact.js';
import { saveCsv, short } from './format.js';

/* The height of an overview's charts, at which the first one fits a window of 800 pixels. */
export const PANEL_HEIGHT = 320;

const dark = matchMedia('(prefers-color-scheme: dark)');
const DASHES = 'path://M0,6h5v2h-5zM7,6h5v2h-5zM14,6h5v2h-5z'; // the legend's icon for lines without symbols

/* Returns the value of a colour in style.css. name: such as "blue" */
export function colour(name) {
  return getComputedStyle(document.documentElement).getPropertyValue('--' + name).trim();
}

/* rows: a function that returns the rows of the CSV file, the header first */
export function Figure({ title, note, rows, wide, children }) {
  return html`
    <figure class=${wide ? 'wide' : ''}>
      <figcaption>
        <h2>${title}</h2>
        <button class="quiet" aria-label=${`Save the data of “${title}” as CSV`}
          onClick=${() => saveCsv(title, rows())}>CSV</button>
        ${note && html`<p>${note}</p>`}
      </figcaption>
      ${children}
    </figure>`;
}

/* Draws a chart with ECharts. draw: a function that returns the options of ECharts, called again when the
   reader's colour scheme changes; description: the chart in words; canvas: true for charts with thousands of
   shapes; minWidth: the width in pixels below which the chart scrolls; open: a function that gets a clicked item */
export function Chart({ draw, description, height = 250, minWidth, canvas, open, legend, ...figure }) {
  const place = useRef();
  const chart = useRef();
  const [scheme, setScheme] = useState(dark.matches);
  useEffect(() => {
    const drawn = echarts.init(place.current, null, { renderer: canvas ? 'canvas' : 'svg' });
    chart.current = drawn;
    const size = new ResizeObserver(() => place.current?.clientWidth !== drawn.getWidth() && drawn.resize());
    size.observe(place.current);
    const changeScheme = () => setScheme(dark.matches);
    dark.addEventListener('change', changeScheme);
    return () => {
      size.disconnect();
      dark.removeEventListener('change', changeScheme);
      drawn.dispose();
    };
  }, []);
  useEffect(() => {
    const { fontFamily } = getComputedStyle(document.body);
    chart.current.setOption({ animation: false, textStyle: { fontFamily }, ...draw() }, { replaceMerge: ['series'] });
    chart.current.off('click');
    if (open) chart.current.on('click', open);
  }, [draw, scheme]);
  return html`
    <${Figure} ...${figure}>
      ${legend}
      <div class="chart" tabindex=${minWidth ? 0 : undefined}>
        <div ref=${place} role="img" aria-label=${description} style=${{ height, minWidth }}></div>
      </div>
    <//>`;
}

/* A tooltip as an element, so that the browser never reads its texts as markup. */
export function tip(head, rows) {
  const box = document.createElement('div');
  box.className = 'tip';
  box.append(Object.assign(document.createElement('b'), { textContent: head }));
  for (const texts of rows) {
    const row = document.createElement('div');
    row.append(...texts.map(text => Object.assign(document.createElement('span'), { textContent: text })));
    box.append(row);
  }
  return box;
}

/* The look of all tooltips. */
export function tooltip(formatter, more) {
  return {
    confine: true, backgroundColor: colour('paper'), borderColor: colour('line'), padding: 8,
    textStyle: { color: colour('ink') }, formatter, ...more
  };
}

export function axis(more) {
  const soft = colour('soft');
  // ECharts reserves room for labels by their own font, and ignores that of the chart
  const { fontFamily } = getComputedStyle(document.body);
  return {
    nameTextStyle: { color: soft },
    axisLine: { onZero: false, lineStyle: { color: colour('rule') } }, axisTick: { show: false },
    splitLine: { lineStyle: { color: colour('line') } }, ...more,
    axisLabel: { color: soft, hideOverlap: true, fontFamily, fontSize: 12, ...more.axisLabel }
  };
}

/* Lines over epochs. series: [{name, points: [[epoch, value]], colour, dashed, faint, symbol}];
   epochs: the last epoch of the axis, so that a running search fills it from the left; from, to: the
   ends of the vertical axis; without them, the values determine the ends */
export function Lines({ series, epochs, from, to, ...figure }) {
  const filled = series.filter(line => line.points.some(point => point[1] !== null));
  const listed = filled.filter(line => !line.faint);
  const legend = series.length > 1;
  const draw = () => ({
    legend: {
      top: 0, left: 0, itemGap: 14, itemWidth: 18, type: 'scroll', textStyle: { color: colour('ink') },
      data: listed.map(line => ({ name: line.name, icon: line.symbol === 'none' ? DASHES : undefined })),
      show: legend, pageTextStyle: { color: colour('soft') }, pageIconColor: colour('ink'), pageIconInactiveColor: colour('fog')
    },
    grid: { left: 6, right: 20, top: legend ? 36 : 12, bottom: 20, containLabel: true },
    tooltip: tooltip(items => tip('epoch ' + items[0].value[0], items
      .filter(item => listed.some(line => line.name === item.seriesName))
      .map(item => [item.seriesName, short(item.value[1])])), { trigger: 'axis' }),
    xAxis: axis({
      type: 'value', min: 1, max: Math.max(2, epochs), minInterval: 1, splitLine: { show: false },
      name: 'epoch', nameLocation: 'middle', nameGap: 22
    }),
    yAxis: axis({
      type: 'value', scale: true, min: from, max: to, interval: to && to / 5, splitNumber: 4, axisLine: { show: false }
    }),
    series: filled.map(line => ({
      type: 'line', name: line.name, data: line.points, color: colour(line.colour) || colour('blue'),
      symbol: line.faint ? 'none' : line.symbol ?? 'circle', symbolSize: 5, showSymbol: line.points.length <= 40,
      silent: line.faint, z: line.faint ? 1 : 2,
      zlevel: 0, // without it, ECharts warns when the mouse is over a point
      lineStyle: { width: line.faint ? 1 : 2, opacity: line.faint ? 0.3 : 1, type: line.dashed ? 'dashed' : 'solid' }
    }))
  });
  const rows = () => {
    const all = [...new Set(filled.flatMap(line => line.points.map(point => point[0])))].sort((a, b) => a - b);
    const values = filled.map(line => new Map(line.points));
    return [['epoch', ...filled.map(line => line.name)], ...all.map(x => [x, ...values.map(line => line.get(x))])];
  };
  return html`<${Chart} ...${figure} draw=${draw} rows=${rows} description=${inWords(figure.title, listed)} />`;
}

function inWords(title, series) {
  const ends = series.map(({ name, points }) => {
    const known = points.filter(point => point[1] !== null);
    const [first, last] = [known[0], known[known.length - 1]];
    return `${name}: ${short(first[1])} in epoch ${first[0]}, ${short(last[1])} in epoch ${last[0]}.`;
  });
  return [title + '.', ...ends].join(' ');
}
