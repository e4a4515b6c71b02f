'use strict';
/* Draws an interactive chart in the place of each figure's picture. Without this script the
   pictures stay. */
(function () {
  const style = getComputedStyle(document.body);

  function theme(name) {
    return style.getPropertyValue('--' + name).trim();
  }

  /* The colours of series are made for white paper, so a dark page lightens them. */
  function colour(look) {
    const tint = Number(theme('tint'));
    if (tint > 0 && /^#([0-2].)\1\1$/.test(look.colour)) return theme('ink');
    return tint > 0 ? echarts.color.lift(look.colour, tint) : look.colour;
  }

  /* A tick keeps all its digits, because its neighbours may differ only in the last one. */
  function tick(value) {
    const exact = Number(value.toPrecision(10));
    const size = Math.abs(exact);
    return size >= 1e6 || (size > 0 && size < 1e-3) ? exact.toExponential() : String(exact);
  }

  function number(value) {
    if (typeof value !== 'number' || !isFinite(value)) return '–';
    const size = Math.abs(value);
    if (size !== 0 && size < 1e-3) return value.toExponential(1);
    if (size >= 1e6) return Number(value.toPrecision(3)).toExponential();
    return String(Number(value.toPrecision(size >= 1000 ? 6 : 4)));
  }

  /* A tooltip as an element, so that the browser never reads its texts as markup. */
  function tip(head, rows) {
    function add(parent, tag, text) {
      const child = parent.appendChild(document.createElement(tag));
      child.textContent = text;
      return child;
    }
    const box = document.createElement('div');
    box.className = 'tip';
    add(box, 'b', head);
    rows.forEach(function (texts) {
      const row = add(box, 'div', '');
      texts.forEach(function (text) { add(row, 'span', text); });
    });
    return box;
  }

  function axis(figure, scale, horizontal) {
    const named = figure.categories.length > 0;
    const kind = named ? { type: 'category', data: figure.categories, boundaryGap: true }
      : scale.logarithmic ? { type: 'log', logBase: 10, min: scale.min, max: scale.max }
      : { type: 'value', min: scale.min, max: scale.max, interval: scale.step };
    return Object.assign(kind, {
      name: figure.title,
      nameLocation: horizontal ? 'middle' : 'end',
      nameGap: horizontal ? 28 : 12,
      nameTextStyle: { color: theme('soft'), fontSize: 12, align: horizontal ? 'center' : 'left' },
      axisLabel: { color: theme('soft'), hideOverlap: true, formatter: named ? null : tick },
      axisLine: { show: horizontal, lineStyle: { color: theme('rule') } },
      splitLine: { show: !horizontal, lineStyle: { color: theme('line') } }
    });
  }

  function line(series) {
    const look = series.look;
    return {
      type: 'line',
      name: series.name,
      symbol: look.marker,
      symbolSize: 6,
      showSymbol: series.listed && series.form === 'LINE' && series.points.length <= 30,
      color: colour(look),
      lineStyle: {
        color: colour(look), width: look.width, opacity: look.opacity,
        type: look.dashed ? 'dashed' : 'solid'
      },
      silent: !series.listed,
      data: series.points
    };
  }

  function steps(series) {
    return Object.assign(line(series), { step: 'end', areaStyle: { opacity: 0.22 } });
  }

  function scatter(series) {
    return {
      type: 'scatter',
      name: series.name,
      symbol: series.look.marker,
      symbolSize: 10,
      color: colour(series.look),
      itemStyle: { opacity: 0.8 },
      data: series.points
    };
  }

  /* The band from the low to the high ends of all points, as one polygon. */
  function band(series) {
    const data = series.points.map(function (p) {
      return p.length === 4 ? [p[0], p[2], p[3]] : [p[0], p[1], p[1]];
    });
    return {
      type: 'custom',
      name: series.name,
      color: colour(series.look),
      silent: true,
      clip: true,
      z: 1,
      encode: { x: 0, y: [1, 2] },
      data: data,
      renderItem: function (params, api) {
        if (params.dataIndex !== 0) return null;
        const upper = data.map(function (d) { return api.coord([d[0], d[2]]); });
        const lower = data.map(function (d) { return api.coord([d[0], d[1]]); });
        return {
          type: 'polygon',
          shape: { points: upper.concat(lower.reverse()) },
          style: { fill: colour(series.look), opacity: 0.16 },
          silent: true
        };
      }
    };
  }

  /* The tooltip of a figure with a line for each cell. */
  function crowdTip(figure, items) {
    const values = items.filter(function (item) { return item.seriesName !== 'uniform'; })
      .map(function (item) { return item.value[1]; });
    const sum = values.reduce(function (a, b) { return a + b; }, 0);
    return tip(figure.x.title + ' ' + figure.x.categories[items[0].value[0]], [
      ['lowest', number(Math.min.apply(null, values))],
      ['mean of ' + values.length, number(sum / values.length)],
      ['highest', number(Math.max.apply(null, values))]]);
  }

  function lineTip(figure, items) {
    const x = items[0].value[0];
    const names = figure.x.categories;
    return tip(figure.x.title + ' ' + (names.length > 0 ? names[x] : number(x)),
      items.map(function (item) {
        const v = item.value;
        return [item.seriesName,
          number(v[1]) + (v.length === 4 ? ' (' + number(v[2]) + ' to ' + number(v[3]) + ')' : '')];
      }));
  }

  function stepTip(figure, items) {
    return tip(figure.x.title + ' from ' + number(items[0].value[0]), items.map(function (item) {
      return [item.seriesName, number(item.value[1]) + ' %'];
    }));
  }

  function pointTip(figure, item) {
    const v = item.value;
    return tip(item.seriesName, [
      [figure.x.title, number(v[0])], [figure.y.title, number(v[1])], [v[2] || '']]);
  }

  const forms = {
    LINE: { series: line, tip: lineTip },
    STEPS: { series: steps, tip: stepTip },
    POINTS: { series: scatter, tip: pointTip }
  };

  function xyOption(figure) {
    const listed = figure.series.filter(function (s) { return s.listed; });
    const kind = figure.series[0].form;
    const formatTip = listed.length === 0 ? crowdTip : forms[kind].tip;
    const hovering = figure.series.filter(function (s) { return s.form === kind; })
      .map(function (s) { return s.name; });
    const series = [];
    figure.series.forEach(function (s) {
      series.push(forms[s.form].series(s));
      if (s.points.some(function (p) { return p.length === 4; })) series.push(band(s));
    });
    return {
      animation: false,
      legend: { show: false }, // the buttons of legend() take its place
      grid: { left: 12, right: 32, top: 34, bottom: 34, containLabel: true },
      tooltip: {
        trigger: kind === 'POINTS' ? 'item' : 'axis',
        confine: true,
        formatter: function (hovered) {
          if (kind === 'POINTS') return formatTip(figure, hovered);
          const items = hovered.filter(function (item) {
            return item.seriesType !== 'custom' && hovering.includes(item.seriesName);
          });
          return items.length === 0 ? '' : formatTip(figure, items);
        }
      },
      dataZoom: [{
        type: 'inside', filterMode: 'none', zoomOnMouseWheel: 'ctrl', moveOnMouseMove: 'shift',
        preventDefaultMouseMove: false
      }],
      xAxis: axis(figure.x, figure.xScale, true),
      yAxis: axis(figure.y, figure.yScale, false),
      series: series
    };
  }

  function heatMapOption(figure) {
    function positions(title, count, horizontal) {
      const names = Array.from({ length: count }, function (_, i) { return String(i + 1); });
      const result = axis({ title: title, categories: names }, null, horizontal);
      result.axisLabel.interval = function (i) { return (i + 1) % figure.steps[horizontal ? 0 : 1] === 0; };
      return Object.assign(result, {
        boundaryGap: true,
        inverse: !horizontal, // the first row at the top
        nameLocation: horizontal ? 'middle' : 'start',
        splitLine: { show: false },
        axisTick: { show: false }
      });
    }
    const data = [];
    figure.matrix.forEach(function (row, y) {
      row.forEach(function (value, x) { data.push([x, y, value]); });
    });
    return {
      animation: false,
      grid: { left: 8, right: 14, top: 28, bottom: 84, containLabel: true },
      tooltip: {
        confine: true,
        formatter: function (item) {
          return tip(figure.rows + ' ' + (item.value[1] + 1), [
            [figure.columns + ' ' + (item.value[0] + 1), number(item.value[2])]]);
        }
      },
      xAxis: positions(figure.columns, figure.matrix[0].length, true),
      yAxis: positions(figure.rows, figure.matrix.length, false),
      visualMap: {
        min: -figure.limit, max: figure.limit, calculable: true, precision: 2,
        orient: 'horizontal', left: 'center', bottom: 0, itemWidth: 12, itemHeight: 180,
        textStyle: { color: theme('soft') },
        inRange: { color: figure.colours }
      },
      series: [{ type: 'heatmap', progressive: 0, data: data }]
    };
  }

  /* A button for each series, which hides or shows it. Unlike the legend of ECharts, the buttons take
     as many lines as they need. */
  function legend(figure, chart) {
    const symbols = { circle: '●', triangle: '▲', rect: '■', diamond: '◆' };
    const selected = chart.getOption().legend[0].selected;
    return figure.series.filter(function (s) { return s.listed; }).map(function (series) {
      const button = document.createElement('button');
      const sample = document.createElement('span');
      const stroke = series.form === 'POINTS' ? '' : series.look.dashed ? '--' : '—';
      sample.textContent = stroke + symbols[series.look.marker] + stroke;
      sample.style.color = colour(series.look);
      sample.setAttribute('aria-hidden', 'true');
      button.append(sample, series.name);
      button.setAttribute('aria-pressed', selected[series.name] !== false);
      button.addEventListener('click', function () {
        chart.dispatchAction({ type: 'legendToggleSelect', name: series.name });
        button.setAttribute('aria-pressed', chart.getOption().legend[0].selected[series.name]);
      });
      return button;
    });
  }

  let drawn = 0;
  document.querySelectorAll('.chart').forEach(function (element) {
    const figure = JSON.parse(element.querySelector('script').textContent);
    const picture = element.querySelector('img');
    const place = element.querySelector('.drawn');
    if (figure.matrix) place.classList.add('matrix');
    place.hidden = false;
    const large = figure.matrix || figure.series.every(function (s) { return !s.listed; });
    const chart = echarts.init(place, null, { renderer: large ? 'canvas' : 'svg' });
    const buttons = document.createElement('div');
    buttons.className = 'legend';
    place.after(buttons);
    function draw() {
      const option = figure.matrix ? heatMapOption(figure) : xyOption(figure);
      Object.assign(option.tooltip, { backgroundColor: theme('paper'), borderColor: theme('rule') });
      if (!figure.matrix && figure.x.categories.some(function (name) { return name.length > 6; })) {
        // upright names need no room beside the chart
        Object.assign(option.xAxis.axisLabel, { rotate: 90, width: 120, overflow: 'truncate' });
        option.xAxis.name = '';
        option.grid.bottom = 8;
      }
      chart.setOption(option);
      if (!figure.matrix) buttons.replaceChildren(...legend(figure, chart));
    }
    draw();
    matchMedia('screen and (prefers-color-scheme: dark)').addEventListener('change', draw);
    picture.hidden = true;
    drawn++;
    if (window.ResizeObserver) {
      new ResizeObserver(function () {
        if (place.clientWidth > 0) chart.resize();
      }).observe(place);
    }
  });
  /* In print, unfold everything. */
  window.addEventListener('beforeprint', function () {
    document.querySelectorAll('details').forEach(function (d) { d.dataset.was = d.open; d.open = true; });
  });
  window.addEventListener('afterprint', function () {
    document.querySelectorAll('details').forEach(function (d) { d.open = d.dataset.was === 'true'; });
  });
  document.documentElement.dataset.charts = String(drawn);
})();
